package main

import (
	"log"
	"math/rand"
	"net"
	"os"
	"os/signal"
	"time"
)

func echo(n *Node) {
	beforeEcho(func() { log.Print("received an echo request") })(n)
}

// beforeEcho returns an echo node that calls a function before each reply.
func beforeEcho(action func()) func(*Node) {
	return func(n *Node) {
		n.Handlers["echo"] = func(request Body) Body {
			action()
			return Body{"echo": request["echo"]}
		}
	}
}

func writeToNilMap() {
	var requests map[string]int
	requests["echo"]++
}

// awaitSignals subscribes to a signal, and unsubscribes from it, as a graceful shutdown does.
func awaitSignals(n *Node) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	beforeEcho(func() { signal.Stop(signals) })(n)
}

// slowInit replies to init late, but within Maelstrom's timeout.
func slowInit(n *Node) {
	echo(n)
	n.Handlers["init"] = func(Body) Body {
		time.Sleep(3 * time.Second)
		return Body{}
	}
}

// reportHost logs its environment, and whether it can reach the file and the TCP address that the
// second and third arguments name.
func reportHost(n *Node) {
	echo(n)
	_, fileErr := os.ReadFile(os.Args[2])
	_, dialErr := net.Dial("tcp", os.Args[3])
	log.Printf("file=%t network=%t environment=%v", fileErr == nil, dialErr == nil, os.Environ())
}

func reportRandom(n *Node) {
	echo(n)
	log.Print("random=", rand.Int63())
}

// reportClock logs when the wall clock has moved away from the monotonic clock.
func reportClock(n *Node) {
	start := time.Now()
	beforeEcho(func() {
		now := time.Now()
		// Round(0) removes the reading of the monotonic clock, so Sub compares wall-clock times.
		skew := now.Round(0).Sub(start.Round(0)) - now.Sub(start)
		if skew.Abs() > time.Millisecond {
			log.Print("the wall clock has jumped by ", skew)
		}
	})(n)
}
