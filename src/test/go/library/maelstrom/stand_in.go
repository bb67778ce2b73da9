// Package maelstrom stands in for Maelstrom's Go library, which the tests must not download. It has
// only the names and the arguments by which Glomers recognizes that library on a stack.
package maelstrom

import (
	"encoding/json"
	"os"
)

type Message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

type Node struct {
	Handlers map[string]func(Message) error
}

func (n *Node) Run() {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var request Message
		input.Decode(&request)
		go n.handleMessage(n.Handlers[request.Body["type"].(string)], request)
	}
}

//go:noinline
func (n *Node) handleMessage(handler func(Message) error, request Message) {
	if handler(request) != nil {
		n.Reply(request, "error")
	}
}

func (n *Node) Reply(request Message, replyType string) error {
	body := map[string]any{"type": replyType, "in_reply_to": request.Body["msg_id"]}
	return json.NewEncoder(os.Stdout).Encode(Message{request.Dest, request.Src, body})
}
