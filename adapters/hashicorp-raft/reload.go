//go:build !noreload

package main

import (
	"time"

	"raftsim"
)

// reload raises the timeouts by a millisecond, or lowers them again, which wakes the library's loops.
func (n *node) reload() {
	c, change := n.raft.ReloadableConfig(), time.Millisecond
	if c.HeartbeatTimeout > timeout {
		change = -change
	}
	c.HeartbeatTimeout, c.ElectionTimeout = c.HeartbeatTimeout+change, c.ElectionTimeout+change
	raftsim.Must(n.raft.ReloadConfig(c))
}
