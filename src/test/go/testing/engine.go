// Package testing holds a file that GoTestBinary.java adds to Go's own package of this name, with
// an overlay. The file adapts the tests of Go's standard library to the engine.
package testing

import (
	"os"
	"strings"
	"syscall"
	"time"
)

// The flags of a test arrive on stdin, because all guests of an engine get the same arguments.
func init() {
	if err := syscall.SetNonblock(syscall.Stdin, false); err != nil {
		panic(err)
	}
	buffer := make([]byte, 1024)
	os.Args = append(os.Args, strings.Fields(readStdin(buffer))...)
	go endStepsRegularly(buffer)
}

// endStepsRegularly keeps a test within the limits of a step, however often it is interrupted. Each
// switch of goroutines advances the virtual clock, and a blocking read of stdin ends the step.
func endStepsRegularly(buffer []byte) {
	for {
		time.Sleep(20 * time.Microsecond)
		readStdin(buffer[:1])
	}
}

func readStdin(buffer []byte) string {
	count, err := syscall.Read(syscall.Stdin, buffer)
	if err != nil {
		panic(err)
	}
	return string(buffer[:count])
}
