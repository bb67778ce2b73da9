// Command getpid only calls os.Getpid. Glomers warns about every module that contains this call, so
// the call cannot be in the program of the other nodes.
package main

import "os"

func main() {
	println(os.Getpid())
}
