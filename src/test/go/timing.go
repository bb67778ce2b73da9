package main

import (
	"strconv"
	"sync/atomic"
	"time"
)

// impatientBroadcast crashes unless its topology arrives soon after its start.
func impatientBroadcast(n *Node) {
	guardedBroadcast(n)
	timer := time.AfterFunc(300*time.Millisecond, func() { panic("no neighbors yet") })
	n.Handlers["topology"] = func(Body) Body {
		timer.Stop()
		return Body{}
	}
}

// wrappingIDs repeats its IDs, but only after more requests than any small test has.
func wrappingIDs(n *Node) {
	var count atomic.Int64
	n.Handlers["generate"] = func(Body) Body {
		return Body{"id": n.ID + "-" + strconv.FormatInt(count.Add(1)%2048, 10)}
	}
}
