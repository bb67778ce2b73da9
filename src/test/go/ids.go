package main

import (
	"fmt"
	"os"
	"sync/atomic"
)

// idsFromProcessID relies on each process of the machine having its own ID.
func idsFromProcessID(n *Node) {
	var count atomic.Int64
	n.Handlers["generate"] = func(Body) Body {
		return Body{"id": fmt.Sprint(os.Getpid(), "-", count.Add(1))}
	}
}

func constantID(n *Node) {
	n.Handlers["generate"] = func(Body) Body { return Body{"id": 3} }
}
