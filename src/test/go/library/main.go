// Command library-user replies to init, and leaves the reply to echo to its library. The
// arguments "ignore" and "spawn" select another handler for echo. The tests identify the cited
// lines by the comments at their ends.
package main

import (
	"errors"
	"os"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type server struct {
	node *maelstrom.Node
}

func (s *server) accept(request maelstrom.Message) error {
	return s.node.Reply(request, map[string]any{"type": "init_ok"}) // reply
}

func (s *server) refuse(maelstrom.Message) error { // handler
	return errors.New("not supported")
}

func (s *server) ignore(maelstrom.Message) error { // silent handler
	println("ignored")
	return nil
}

func (s *server) spawn(request maelstrom.Message) error {
	go s.node.Reply(request, map[string]any{"type": "echo_ok"}) // go statement
	return nil
}

func main() {
	s := &server{&maelstrom.Node{}}
	s.node.Handlers = map[string]func(maelstrom.Message) error{"init": s.accept, "echo": s.refuse}
	if len(os.Args) > 1 {
		others := map[string]func(maelstrom.Message) error{"ignore": s.ignore, "spawn": s.spawn}
		s.node.Handlers["echo"] = others[os.Args[1]]
	}
	s.node.Run()
}
