package main

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"time"
)

// Each function in this file uses an ordinary feature of a process, and ends the program if that
// feature does not work.

func readRandomDevice() {
	device := must(os.Open("/dev/urandom"))
	first, second := make([]byte, 16), make([]byte, 16)
	must(io.ReadFull(device, first))
	must(io.ReadFull(device, second))
	require(!bytes.Equal(first, second), "the random bytes repeat")
}

// useWorkerPool would block for ever with one processor, because the pool would be empty.
func useWorkerPool() {
	runtime.GOMAXPROCS(runtime.NumCPU())
	results := make(chan bool)
	for i := 0; i < runtime.NumCPU()/2; i++ {
		go func() { results <- true }()
	}
	<-results
	runtime.GC()
}

func readUsualVariables() {
	for _, name := range []string{"PATH", "USER", "HOME"} {
		require(os.Getenv(name) != "", name+" must be set")
	}
}

func readModificationTime() {
	check(os.WriteFile("state", []byte("1"), 0o644))
	age := time.Since(must(os.Stat("state")).ModTime())
	require(0 <= age && age < time.Second, "the file has a wrong modification time")
}

// useTemporaryFiles creates more data than the limit allows, but never keeps all of it at once.
func useTemporaryFiles() {
	for i := 0; i < 3; i++ {
		check(createUnlinkedFile().Close())
	}
}

// awaitSignals subscribes to a signal, and unsubscribes from it, as a graceful shutdown does.
func awaitSignals() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	runtime.Gosched()
	signal.Stop(signals)
}

func readStdinDevice() {
	must(must(os.Open("/dev/stdin")).Read(make([]byte, 1)))
}

// The remaining functions make a request that the simulator cannot grant.

func startProgram() {
	require(exec.Command("uuidgen").Run() != nil, "a program has started")
}

func loadTimeZone() {
	_, err := time.LoadLocation("Europe/Berlin")
	require(err != nil, "a time zone has been loaded")
}

func createLink() {
	require(os.Symlink("target", "link") != nil, "a link has been created")
}

func missVariable() {
	require(os.Getenv(operand) == "", "a variable of the host is visible")
}

func missFile() {
	_, err := os.ReadFile(operand)
	require(errors.Is(err, fs.ErrNotExist), "a file of the host is visible")
}

// createMissingFile does what a node with a state file does after its first start.
func createMissingFile() {
	missFile()
	check(os.WriteFile(operand, nil, 0o644))
}
