// Command unique-ids solves challenge 2: it generates IDs that are unique in the whole cluster.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	// Inside a handler, node.ID() is the name of this node, and node.NodeIDs() lists all nodes.
	node := maelstrom.NewNode()

	// The request has no fields. Reply with generate_ok and "id", a string that no other reply of
	// any node has.
	node.Handle("generate", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "generate is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
