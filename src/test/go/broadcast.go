package main

import (
	"math/rand"
	"sync"
	"time"
)

func guardedBroadcast(n *Node) {
	broadcast(n, &sync.Mutex{}, gossip)
}

// unguardedBroadcast has a data race: concurrent handlers write to the same map.
func unguardedBroadcast(n *Node) {
	broadcast(n, noLock{}, gossip)
}

// deadlockedBroadcast replies to its clients, but never sends a value to a peer.
func deadlockedBroadcast(n *Node) {
	var mutex sync.Mutex
	broadcast(n, &sync.Mutex{}, func(*Node, string, any) { lockTwice(&mutex) })
}

func lockTwice(mutex *sync.Mutex) {
	mutex.Lock()
	mutex.Lock()
}

type noLock struct{}

func (noLock) Lock()   {}
func (noLock) Unlock() {}

// broadcast keeps its values in memory, and forwards each new value to every peer. Its messages
// depend on timers, on math/rand and on the order of a map, all of which the simulator must make
// repeatable.
func broadcast(n *Node, lock sync.Locker, forward func(n *Node, peer string, value any)) {
	values := map[float64]bool{}
	store := func(request Body) Body {
		lock.Lock()
		defer lock.Unlock()
		values[request["message"].(float64)] = true
		return Body{}
	}
	n.Handlers["topology"] = acknowledge
	n.Handlers["gossip"] = store
	n.Handlers["broadcast"] = func(request Body) Body {
		for _, peer := range n.Peers {
			go forward(n, peer, request["message"])
		}
		return store(request)
	}
	n.Handlers["read"] = func(Body) Body {
		lock.Lock()
		defer lock.Unlock()
		messages := []float64{}
		for value := range values {
			messages = append(messages, value)
		}
		return Body{"messages": messages}
	}
}

// gossip retries until the peer acknowledges the value.
func gossip(n *Node, peer string, value any) {
	for n.Call(peer, Body{"type": "gossip", "message": value})["type"] == "error" {
		time.Sleep(time.Duration(rand.Intn(100)) * time.Millisecond)
	}
}
