package main

import (
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// issueIDs returns a behavior whose IDs come from a function. They are unique only on one node.
func issueIDs(next func(*sequence) int64) func(*Node) {
	return func(n *Node) {
		var s sequence
		n.Handlers["generate"] = func(Body) Body { return Body{"id": next(&s)} }
	}
}

// sequence has several methods that return the next number. All work if no two calls overlap.
type sequence struct {
	mu    sync.Mutex
	count int64
}

func (s *sequence) readAfterUnlock() int64 {
	s.mu.Lock()
	s.count++
	s.mu.Unlock()
	return s.count
}

func (s *sequence) loadThenStore() int64 {
	next := atomic.LoadInt64(&s.count) + 1
	atomic.StoreInt64(&s.count, next)
	return next
}

// spinAndCollect is correct. Its garbage collections scan the stacks of suspended handlers.
func (s *sequence) spinAndCollect() int64 {
	for !s.mu.TryLock() {
		runtime.Gosched()
	}
	defer s.mu.Unlock()
	s.count++
	if s.count%20 == 0 {
		go runtime.GC()
	}
	return s.count
}

// escapingMap replies with its shared map, which is encoded after the lock has been released.
func escapingMap(n *Node) {
	var mu sync.Mutex
	state := map[string]int{"count": 0, "other": 0}
	n.Handlers["generate"] = func(Body) Body {
		mu.Lock()
		defer mu.Unlock()
		// The key is a copy, as if it came from a request. Only then does the write of Go 1.21 call
		// a function, at which the simulator can switch goroutines.
		state[strings.Clone("count")]++
		return Body{"id": []any{state["count"], state}}
	}
}

// viaLargeFrame is correct. It calls a function whose frame exceeds the stack of a new goroutine.
func (s *sequence) viaLargeFrame() int64 {
	return s.nextInLargeFrame()
}

// viaLeafAndLargeFrame is correct. A request for preemption before its first call finds no stack
// check in the callee, and stays pending until the indirect call of the function with a large frame.
func (s *sequence) viaLeafAndLargeFrame() int64 {
	return withoutStackCheck((*sequence).nextInLargeFrame)(s)
}

//go:noinline
func withoutStackCheck(next func(*sequence) int64) func(*sequence) int64 {
	return next
}

//go:noinline
func (s *sequence) nextInLargeFrame() int64 {
	var scratch [4096]int64
	s.mu.Lock()
	defer s.mu.Unlock()
	s.count++
	scratch[s.count%4096] = s.count
	return slices.Max(scratch[:])
}
