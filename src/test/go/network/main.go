// Command network is a program that links net/http. It is so large that Go's linker uses all the
// data segments that an engine accepts. It reads one line, makes the request that the line names,
// and exits with status 0 if that request has had the effect that it must have in the simulator.
package main

import (
	"fmt"
	"log"
	"net"
	"net/http"
	_ "net/http/pprof"
)

func main() {
	var request, address string
	fmt.Scanln(&request, &address)
	switch request {
	case "listen":
		listener, err := net.Listen("tcp", "localhost:6060")
		if err != nil {
			log.Fatal(err)
		}
		go http.Serve(listener, nil)
	case "connect":
		if _, err := net.Dial("tcp", address); err == nil {
			log.Fatal("a server of the host is reachable")
		}
	case "interfaces":
		if addresses, _ := net.InterfaceAddrs(); len(addresses) > 0 {
			log.Fatal("the addresses of the host are visible")
		}
	default:
		log.Fatal("unknown request: ", request)
	}
}
