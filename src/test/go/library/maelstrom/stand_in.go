// Package maelstrom stands in for Maelstrom's Go library, which the tests must not download. It has
// only the names and the arguments by which Glomers recognizes that library on a stack, and those
// that the Go starter and a solution to its first challenge use.
package maelstrom

import (
	"encoding/json"
	"errors"
	"os"
)

const (
	NotSupported = 10
	Crash        = 13
)

type RPCError struct {
	Code int
	Text string
}

func NewRPCError(code int, text string) *RPCError {
	return &RPCError{code, text}
}

func (e *RPCError) Error() string {
	return e.Text
}

type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

func (m Message) field(name string) any {
	var body map[string]any
	json.Unmarshal(m.Body, &body)
	return body[name]
}

type Node struct {
	Handlers map[string]func(Message) error
}

// NewNode returns a node that answers init.
func NewNode() *Node {
	n := &Node{map[string]func(Message) error{}}
	n.Handle("init", func(request Message) error {
		return n.Reply(request, map[string]any{"type": "init_ok"})
	})
	return n
}

func (n *Node) Handle(requestType string, handler func(Message) error) {
	n.Handlers[requestType] = handler
}

func (n *Node) Run() error {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var request Message
		if err := input.Decode(&request); err != nil {
			return err
		}
		go n.handleMessage(n.Handlers[request.field("type").(string)], request)
	}
	return nil
}

//go:noinline
func (n *Node) handleMessage(handler func(Message) error, request Message) {
	if err := handler(request); err != nil {
		failure := NewRPCError(Crash, err.Error())
		errors.As(err, &failure)
		n.Reply(request, map[string]any{"type": "error", "code": failure.Code, "text": failure.Text})
	}
}

// Reply takes only a map as the body, where the library takes any value.
func (n *Node) Reply(request Message, body map[string]any) error {
	body["in_reply_to"] = request.field("msg_id")
	reply := map[string]any{"src": request.Dest, "dest": request.Src, "body": body}
	return json.NewEncoder(os.Stdout).Encode(reply)
}
