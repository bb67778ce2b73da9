// Command library-user replies to init, and leaves the reply to echo to its library. The tests
// identify the cited lines by the comments at their ends.
package main

import (
	"errors"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node
}

func (s *server) accept(request maelstrom.Message) error {
	return s.node.Reply(request, "init_ok") // reply
}

func (s *server) refuse(maelstrom.Message) error { // handler
	return errors.New("not supported")
}

func main() {
	s := &server{&maelstrom.Node{}}
	s.node.Handlers = map[string]func(maelstrom.Message) error{"init": s.accept, "echo": s.refuse}
	s.node.Run()
}
