package main

import (
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
)

const activeSegment = "data/active"

// durableBroadcast is a broadcast for a single node, which keeps its values only in files. Each
// incarnation seals the segment of its predecessor, and appends to a new segment.
func durableBroadcast(n *Node) {
	check(os.MkdirAll("data", 0o755))
	segments, err := os.ReadDir("data")
	check(err)
	log.Printf("found %d segments", len(segments))
	if _, err := os.Stat(activeSegment); err == nil {
		check(os.Rename(activeSegment, fmt.Sprint("data/sealed-", len(segments))))
	}

	var mutex sync.Mutex
	n.Handlers["topology"] = acknowledge
	n.Handlers["broadcast"] = func(request Body) Body {
		mutex.Lock()
		defer mutex.Unlock()
		file, err := os.OpenFile(activeSegment, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
		check(err)
		_, err = fmt.Fprintln(file, request["message"])
		check(err)
		check(file.Sync())
		check(file.Close())
		return Body{}
	}
	n.Handlers["read"] = func(Body) Body {
		mutex.Lock()
		defer mutex.Unlock()
		return Body{"messages": readSegments()}
	}
}

func readSegments() []int {
	segments, err := os.ReadDir("data")
	check(err)
	values := []int{}
	for _, segment := range segments {
		text, err := os.ReadFile("data/" + segment.Name())
		check(err)
		for _, line := range strings.Fields(string(text)) {
			var value int
			_, err := fmt.Sscan(line, &value)
			check(err)
			values = append(values, value)
		}
	}
	return values
}
