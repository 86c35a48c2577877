//go:build raftsim_vendor

package goroutines

// No build sets the tag of this file. It makes go mod vendor, which copies only imported packages, copy
// the builder too.
import _ "raftsim/cmd/buildnode"
