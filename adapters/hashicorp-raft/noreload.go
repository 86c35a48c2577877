//go:build noreload

package main

// Older releases cannot reload their timeouts.
func (n *node) reload() {}
