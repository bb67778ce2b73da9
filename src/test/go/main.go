// Command nodes holds the Go nodes with which Glomers tests itself. Some are correct, some have a
// planted bug, and some do what a WebAssembly guest cannot do. They share one program so that the
// tests build only once. The first argument selects the behavior:
//
//	glomers simulate 4 --go src/test/go --seeds 20 -- lossy-counter
//
// The package avoids large imports, which would slow down every build. The directory "network" has
// the node that needs them, the directory "library" has a node that uses a library, and the
// directory "habits" has the node on which the simulator is compared with real processes.
package main

import (
	"bufio"
	"log"
	"os"
	"strings"
)

// behaviors maps each name to the function that registers the node's handlers.
var behaviors = map[string]func(*Node){
	// Correct nodes
	"echo":           echo,
	"reporting-echo": reportingEcho,
	"broadcast":      guardedBroadcast,
	"counter":        atomicCounter,
	"durable":        durableBroadcast,
	"pid-ids":        idsFromProcessID,
	"busy-wait":      busyWait,
	"polling-echo":   pollingEcho,
	"strict-echo":    strictEcho,

	// Planted bugs
	"lossy-counter": lossyCounter,
	"constant-id":   constantID,
	"unguarded-map": unguardedBroadcast,
	"panic":         beforeEcho(writeToNilMap),
	"deadlock":      deadlockedBroadcast,
	"endless-retry": endlessRetry,
	"origins":       origins,
	"early-timer":   impatientBroadcast,
	"wrapping-ids":  wrappingIDs,

	// Nodes whose handlers share state. Only the first three are correct.
	"spinlock":          issueIDs((*sequence).spinAndCollect),
	"large-frame":       issueIDs((*sequence).viaLargeFrame),
	"pending-request":   issueIDs((*sequence).viaLeafAndLargeFrame),
	"read-after-unlock": issueIDs((*sequence).readAfterUnlock),
	"load-then-store":   issueIDs((*sequence).loadThenStore),
	"escaping-map":      escapingMap,

	// Nodes on which the simulator must not give a verdict
	"ids-from-tool":  idsFromProgram,
	"proc-ids":       idsFromProc,
	"proc-race":      raceAfterProc,
	"optional-tool":  beforeEcho(startProgram),
	"missing-state":  beforeEcho(func() { must(os.ReadFile("never-written.state")) }),
	"spin-select":    beforeEcho(spinOnSelect),
	"spin-gosched":   beforeEcho(spinOnGosched),
	"spin-loop":      beforeEcho(spinInEmptyLoop),
	"large-nodes":    reserveMemory,
	"executable":     beforeEcho(findExecutable),
	"recursion":      beforeEcho(func() { recurse(0) }),
	"memory":         beforeEcho(hoardMemory),
	"huge-file":      beforeEcho(growFile),
	"blocking-stdin": blockOnStdin,
	"storm":          storm,
	"queued-storm":   queuedStorm,

	// No node, but a program for tests of the engine
	"action": performAction,
}

// actions maps each name to a function that performAction can call.
var actions = map[string]func(){
	// Features that work
	"random-device":     readRandomDevice,
	"worker-pool":       useWorkerPool,
	"usual-variables":   readUsualVariables,
	"modification-time": readModificationTime,
	"temporary-files":   useTemporaryFiles,
	"signals":           awaitSignals,
	"write-file":        func() { check(os.WriteFile(operand, nil, 0o644)) },
	"make-directories":  func() { check(os.MkdirAll(operand, 0o755)) },
	"make-directory":    func() { check(os.Mkdir(operand, 0o755)) },
	"create-new-file":   func() { must(os.OpenFile(operand, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)) },
	"list-data":         func() { must(os.ReadDir(os.Getenv("GLOMERS_DATA_DIR"))) },
	"list-directory":    func() { must(os.ReadDir(operand)) },
	"stdin-device":      readStdinDevice,

	// Requests that cannot be granted
	"program":     startProgram,
	"time-zone":   loadTimeZone,
	"link":        createLink,
	"variable":    missVariable,
	"environment": func() { os.Environ() },
	"file":        missFile,
	"create-file": createMissingFile,

	// Limits
	"spin-gosched":   spinOnGosched,
	"recursion":      func() { recurse(0) },
	"huge-file":      growFile,
	"unlinked-files": keepUnlinkedFiles,
}

// operand is the file or the variable on which an action works.
var operand string

func main() {
	if len(os.Args) < 2 || behaviors[os.Args[1]] == nil {
		log.Fatal("the first argument must name a behavior; see main.go")
	}
	node := NewNode()
	behaviors[os.Args[1]](node)
	node.Run()
}

// performAction reads a line with the name and the operand of an action, calls it, and exits. The
// name is no argument, so that one engine can serve all actions.
func performAction(*Node) {
	line := must(bufio.NewReader(os.Stdin).ReadString('\n'))
	var name string
	name, operand, _ = strings.Cut(strings.TrimSpace(line), " ")
	actions[name]()
	os.Exit(0)
}

// check ends the program if an operation has failed.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// must returns the result of an operation, and ends the program if that operation has failed.
func must[T any](result T, err error) T {
	check(err)
	return result
}

func require(condition bool, problem string) {
	if !condition {
		log.Fatal(problem)
	}
}
