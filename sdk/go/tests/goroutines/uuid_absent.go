//go:build !go1.27

package main

import "crypto/rand"

// newUUID stands in for package uuid, which is new in Go 1.27.
func newUUID() any { return rand.Text() }
