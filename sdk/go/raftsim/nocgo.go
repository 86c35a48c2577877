//go:build !cgo

package raftsim

// That package explains that cgo is needed, before this one fails for the lack of bridge.go.
import _ "raftsim/internal/loading"
