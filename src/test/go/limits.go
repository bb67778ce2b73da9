package main

import (
	"os"
	"runtime"
	"syscall"
)

// Each function in this file reaches one limit of the simulator. The tests look for its name in the
// error message.

var (
	neverClosed = make(chan struct{})
	hoard       [][]byte
)

func spinOnSelect() {
	for {
		select {
		case <-neverClosed:
			return
		default:
		}
	}
}

func spinOnGosched() {
	for {
		runtime.Gosched()
	}
}

func spinInEmptyLoop() {
	for {
	}
}

func recurse(depth int) int {
	return recurse(depth+1) + 1
}

func hoardMemory() {
	for {
		hoard = append(hoard, make([]byte, 64<<20))
	}
}

// reserveMemory stays within the limit of one node, but six such nodes exceed their common limit.
func reserveMemory(n *Node) {
	hoard = append(hoard, make([]byte, 400<<20))
	echo(n)
}

func findExecutable() {
	_, err := os.Executable()
	check(err)
}

func growFile() {
	file, err := os.Create("huge")
	check(err)
	check(file.Truncate(1 << 30))
}

// keepUnlinkedFiles needs more space than the limit allows, although no file has a name.
func keepUnlinkedFiles() {
	runtime.KeepAlive([]*os.File{createUnlinkedFile(), createUnlinkedFile(), createUnlinkedFile()})
}

func createUnlinkedFile() *os.File {
	file := must(os.CreateTemp("", "scratch"))
	check(os.Remove(file.Name()))
	check(file.Truncate(100 << 20))
	return file
}

func blockOnStdin(n *Node) {
	check(syscall.SetNonblock(syscall.Stdin, false))
	echo(n)
}

// storm answers every ping with a ping to each peer, so the nodes never fall silent.
func storm(n *Node) {
	pingPeers := func() {
		for _, peer := range n.Peers {
			n.Send(peer, Body{"type": "ping"})
		}
	}
	beforeEcho(pingPeers)(n)
	n.Handlers["ping"] = func(Body) Body {
		pingPeers()
		return Body{}
	}
}

// queuedStorm is a storm whose pings have no known cause, because a worker sends them from a queue.
func queuedStorm(n *Node) {
	queue := make(chan struct{}, 1_000_000)
	go func() {
		for range queue {
			for _, peer := range n.Peers {
				n.Send(peer, Body{"type": "ping"})
				n.Send(peer, Body{"type": "ping"})
			}
		}
	}()
	beforeEcho(func() { queue <- struct{}{} })(n)
	n.Handlers["ping"] = func(Body) Body {
		queue <- struct{}{}
		return Body{}
	}
}
