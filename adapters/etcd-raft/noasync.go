//go:build noasync

package main

import "go.etcd.io/raft/v3"

// Before 3.6, a leader's match index includes entries that it has not synced.
const countsUnsyncedEntries = true

// These versions have none of the options of async.go.
func (n *node) configureNewer(*raft.Config) {}
func (n *node) forgetLeader()               {}
func (n *node) dispatch(raft.Ready)         {}
