// Native runs the packages calls and early on the real kernel, in the working directory.
package main

import (
	"files/calls"
	_ "files/early"
)

func main() { calls.Run() }
