package main

import (
	"runtime"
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
		state["count"]++
		return Body{"id": []any{state["count"], state}}
	}
}
