package main

import (
	"log"
	"math/rand"
	"os"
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

// strictEcho goes on without its log, but exits on the request of another challenge.
func strictEcho(n *Node) {
	_, _ = os.Create("no-such-directory/echo.log")
	echo(n)
	n.Handlers["generate"] = func(Body) Body { panic("no handler") }
}

func writeToNilMap() {
	var requests map[string]int
	requests["echo"]++
}

// reportingEcho logs a random number and any jump of its wall clock. It replies to init late, but
// within Maelstrom's timeout.
func reportingEcho(n *Node) {
	log.Print("random=", rand.Int63())
	reportClock(n)
	n.Handlers["init"] = func(Body) Body {
		time.Sleep(3 * time.Second)
		return Body{}
	}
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
