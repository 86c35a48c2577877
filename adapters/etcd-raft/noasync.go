//go:build noasync

package main

import (
	"go.etcd.io/raft/v3"
	"raftsim"
)

// Before 3.6 there are no asynchronous storage writes.
func (n *node) configure(*raft.Config, raftsim.Config) {}
func (n *node) dispatch(raft.Ready)                    {}
