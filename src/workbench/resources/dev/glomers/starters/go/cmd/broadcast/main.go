// Command broadcast solves challenge 3: it spreads each value to all nodes.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	// The library runs each handler in its own goroutine, so guard shared state with a sync.Mutex.
	// node.Send sends a message that needs no reply. node.SyncRPC waits for the reply until its
	// context ends, so give it a context.WithTimeout. Release the lock before node.SyncRPC, or two
	// nodes can wait for each other until the timeout. For periodic work, start a goroutine that
	// ranges over time.Tick.
	node := maelstrom.NewNode()

	// The request has "topology", a map from each node to a list of suggested neighbors. Reply with
	// topology_ok.
	node.Handle("topology", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "topology is not implemented yet")
	})

	// The request has "message", an integer that every node must eventually list. Reply with
	// broadcast_ok.
	node.Handle("broadcast", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "broadcast is not implemented yet")
	})

	// The request has no fields. Reply with read_ok and "messages", the list of all integers that
	// this node holds, in any order.
	node.Handle("read", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "read is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
