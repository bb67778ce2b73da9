// Command nodes holds the Go nodes with which Glomers tests itself. Some are correct, some have a
// planted bug, and some do what a WebAssembly guest cannot do. They share one program so that the
// tests build only once. The first argument selects the behavior:
//
//	glomers simulate 4 --go src/test/go --seeds 20 -- lossy-counter
package main

import (
	"log"
	"os"
)

// behaviors maps each name to the function that registers the node's handlers.
var behaviors = map[string]func(*Node){
	// Correct nodes
	"echo":          echo,
	"broadcast":     guardedBroadcast,
	"counter":       atomicCounter,
	"durable":       durableBroadcast,
	"signals":       awaitSignals,
	"slow-init":     slowInit,
	"report-host":   reportHost,
	"report-random": reportRandom,
	"pid-ids":       idsFromProcessID,
	"report-clock":  reportClock,

	// Planted bugs
	"lossy-counter": lossyCounter,
	"constant-id":   constantID,
	"unguarded-map": unguardedBroadcast,
	"panic":         beforeEcho(writeToNilMap),
	"deadlock":      deadlockedBroadcast,

	// Nodes on which the simulator must not give a verdict
	"spin-select":    beforeEcho(spinOnSelect),
	"spin-gosched":   beforeEcho(spinOnGosched),
	"spin-loop":      beforeEcho(spinInEmptyLoop),
	"large-nodes":    reserveMemory,
	"executable":     beforeEcho(findExecutable),
	"recursion":      beforeEcho(func() { recurse(0) }),
	"memory":         beforeEcho(hoardMemory),
	"huge-file":      beforeEcho(growFile),
	"missing-file":   beforeEcho(readConfiguration),
	"blocking-stdin": blockOnStdin,
	"storm":          storm,
}

func main() {
	if len(os.Args) < 2 || behaviors[os.Args[1]] == nil {
		log.Fatal("the first argument must name a behavior; see main.go")
	}
	node := NewNode()
	behaviors[os.Args[1]](node)
	node.Run()
}

// check ends the program if an operation has failed.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
