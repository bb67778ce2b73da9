package main

import (
	"os"
	"time"
)

// pollingEcho is an echo node that also wakes up at the interval in its second argument.
func pollingEcho(n *Node) {
	echo(n)
	go func() {
		for range time.Tick(must(time.ParseDuration(os.Args[2]))) {
		}
	}()
}
