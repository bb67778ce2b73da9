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

// idsFromProc is correct, because a real process can read its own statistics.
func idsFromProc(n *Node) {
	stat, _ := os.ReadFile("/proc/self/stat")
	var count atomic.Int64
	n.Handlers["generate"] = func(Body) Body {
		return Body{"id": fmt.Sprint(string(stat), "-", count.Add(1))}
	}
}

// raceAfterProc misses the same file, but its IDs repeat only through a race.
func raceAfterProc(n *Node) {
	_, _ = os.ReadFile("/proc/self/stat")
	var s sequence
	n.Handlers["generate"] = func(Body) Body {
		return Body{"id": fmt.Sprint(n.ID, "-", s.loadThenStore())}
	}
}

func constantID(n *Node) {
	n.Handlers["generate"] = func(Body) Body { return Body{"id": 3} }
}
