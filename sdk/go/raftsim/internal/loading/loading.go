// Package loading lets the packages of the SDK explain why a library has no node.
package loading

// Refusal is printed when raftsim loads a library that has not registered a node. It cannot be printed
// earlier, because init functions also run in go test.
var Refusal = "no init function calls raftsim.Register"

// RefuseWithout explains that the node lacks the methods of this interface.
func RefuseWithout(name string) {
	Refusal = "the declaration of the node needs " + name + ", which its type does not implement"
}
