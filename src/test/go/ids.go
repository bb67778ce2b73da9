package main

import (
	"fmt"
	"os"
	"os/exec"
	"sync/atomic"
)

// idsFromProcessID relies on each process of the machine having its own ID.
func idsFromProcessID(n *Node) {
	var count atomic.Int64
	n.Handlers["generate"] = func(Body) Body {
		return Body{"id": fmt.Sprint(os.Getpid(), "-", count.Add(1))}
	}
}

// idsFromProgram ignores the error of its program, so only the host knows why its IDs are empty.
func idsFromProgram(n *Node) {
	n.Handlers["generate"] = func(Body) Body {
		id, _ := exec.Command("uuidgen").Output()
		return Body{"id": string(id)}
	}
}

func constantID(n *Node) {
	n.Handlers["generate"] = func(Body) Body { return Body{"id": 3} }
}
