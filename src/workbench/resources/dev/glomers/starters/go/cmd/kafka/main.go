// Command kafka solves challenge 5: it keeps an append-only log for each key.
package main

import (
	"log"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	// From part 5b on, the nodes may share state in lin-kv. maelstrom.NewLinKV(node) returns a client.
	node := maelstrom.NewNode()

	// The request has "key", a string, and "msg", an integer to append to that key's log. Reply
	// with send_ok and "offset", the message's position in the log.
	node.Handle("send", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "send is not implemented yet")
	})

	// The request has "offsets", such as {"k1": 2}. Reply with poll_ok and "msgs", each log from
	// that offset on, as pairs of offset and message: {"k1": [[2, 40], [3, 17]]}.
	node.Handle("poll", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "poll is not implemented yet")
	})

	// The request has "offsets", such as {"k1": 3}. Reply with commit_offsets_ok.
	node.Handle("commit_offsets", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "commit_offsets is not implemented yet")
	})

	// The request has "keys", such as ["k1"]. Reply with list_committed_offsets_ok and "offsets",
	// such as {"k1": 3}, which omits the keys without a commit.
	node.Handle("list_committed_offsets", func(msg maelstrom.Message) error {
		// TODO
		return maelstrom.NewRPCError(maelstrom.NotSupported, "list_committed_offsets is not implemented yet")
	})

	if err := node.Run(); err != nil {
		log.Fatal(err)
	}
}
