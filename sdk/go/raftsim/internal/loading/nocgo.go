//go:build !cgo

package loading

// Without cgo, this line stops the build with its text as the only error.
const _ int = "raftsim needs cgo: install a C compiler, and set CGO_ENABLED=1"
