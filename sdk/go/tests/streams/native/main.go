// Native runs package cases on TCP connections within this process.
package main

import "streams/cases"

func main() {
	cases.RunOnSockets() // The node has two kinds of connection.
	cases.RunOnSockets()
	cases.RunSocketFeatures()
}
