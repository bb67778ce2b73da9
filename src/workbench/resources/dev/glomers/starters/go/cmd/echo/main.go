// Command echo solves challenge 1: it returns each request's payload.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	node := maelstrom.NewNode()

	// The request has "echo", any JSON value. Reply with echo_ok and the same "echo".
	//
	// To decode a request, and to reply to it:
	//
	//	var request struct {
	//		Name string `json:"name"`
	//	}
	//	if err := json.Unmarshal(msg.Body, &request); err != nil {
	//		return err
	//	}
	//	return node.Reply(msg, map[string]any{"type": "greet_ok", "text": "Hello, " + request.Name})
	node.Handle("echo", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "echo is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
