// Package loading lets the packages of the SDK explain why a library has no node.
package loading

// Refusal is printed when raftsim loads a library that has not registered a node. It cannot be printed
// earlier, because init functions also run in go test.
var Refusal = "no init function calls raftsim.Register"
