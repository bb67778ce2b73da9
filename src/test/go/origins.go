package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

// origins is an echo node with further types of request, each of which sends, blocks or fails in
// its own way. The tests identify the cited lines by the comments at their ends.
func origins(n *Node) {
	n.Handlers["echo"] = func(request Body) Body { return Body{"echo": request["echo"]} }
	addSenders(n)
	addWaiters(n)
	addFailures(n)
}

func note(request Body) Body {
	return Body{"type": "write", "key": "note", "value": request["value"]}
}

func addSenders(n *Node) {
	n.Handlers["call"] = func(request Body) Body {
		n.Call("lin-kv", note(request)) // first call
		n.Call("lin-kv", note(request)) // second call
		return Body{}
	}
	n.Handlers["spawn"] = func(request Body) Body {
		go n.Send("lin-kv", note(request)) // go statement
		return Body{}
	}

	n.Handlers["write"] = func(request Body) Body {
		check(json.NewEncoder(os.Stdout).Encode(Message{n.ID, "lin-kv", note(request)})) // own write
		return Body{}
	}
	n.Handlers["dispatch"] = func(request Body) Body {
		return n.Handlers["write"](request) // dispatcher
	}

	// The first request starts the writer, which then sends the messages of all requests.
	var startWriter sync.Once
	outbox := make(chan Body, 10)
	n.Handlers["enqueue"] = func(request Body) Body {
		startWriter.Do(func() { go sendAll(n, outbox) })
		outbox <- note(request)
		return Body{}
	}
}

func sendAll(n *Node, outbox chan Body) {
	for body := range outbox {
		n.Send("lin-kv", body)
	}
}

func addWaiters(n *Node) {
	var mutex sync.Mutex
	n.Handlers["keep-lock"] = func(request Body) Body {
		mutex.Lock()                    // lock
		n.Call("lin-kv", note(request)) // call under the lock
		return Body{"id": 1}
	}
	n.Handlers["generate"] = n.Handlers["keep-lock"]
	n.Handlers["sleep"] = func(Body) Body {
		time.Sleep(time.Hour) // sleep
		return Body{}
	}
	n.Handlers["nil-channel"] = func(Body) Body {
		var results chan Body
		return <-results // nil channel
	}
}

func addFailures(n *Node) {
	n.Handlers["print"] = func(Body) Body {
		fmt.Print("text without a newline") // print
		return Body{}
	}
	n.Handlers["fatal"] = func(Body) Body {
		log.Fatal("giving up") // fatal
		return Body{}
	}
	n.Handlers["panic"] = func(request Body) Body {
		return request["missing"].(Body) // panic
	}
}

// endlessRetry repeats a cas that lin-kv can never accept.
func endlessRetry(n *Node) {
	beforeEcho(func() {
		for n.Call("lin-kv", Body{"type": "cas", "key": 1, "from": 1, "to": 2})["type"] == "error" {
		}
	})(n)
}

// busyWait is correct, although it polls lin-kv without a pause for a second before each reply.
func busyWait(n *Node) {
	beforeEcho(func() {
		for start := time.Now(); time.Since(start) < time.Second; {
			n.Call("lin-kv", Body{"type": "read", "key": 1})
		}
	})(n)
}
