// Command counter solves challenge 4: it keeps a counter that all nodes share.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	// maelstrom.NewSeqKV(node) returns a client of seq-kv, with ReadInt, Write and CompareAndSwap.
	// Compare maelstrom.ErrorCode(err) with maelstrom.KeyDoesNotExist or maelstrom.PreconditionFailed
	// to learn why the store refused a request.
	node := maelstrom.NewNode()

	// The request has "delta", an integer that is not negative. Reply with add_ok.
	node.Handle("add", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "add is not implemented yet")
	})

	// The request has no fields. Reply with read_ok and "value", the sum of the deltas that all
	// nodes have received.
	node.Handle("read", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "read is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
