// Command txn solves challenge 6: it runs transactions on registers, even during a partition.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	node := maelstrom.NewNode()

	// The request has "txn", a list of reads and writes such as [["r", 1, null], ["w", 2, 9]].
	// Reply with txn_ok and "txn", the same list with the result of each read filled in. A key that
	// was never written reads as null.
	node.Handle("txn", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "txn is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
