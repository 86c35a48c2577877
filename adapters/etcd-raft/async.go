//go:build !noasync

// These are the library's local threads. A write is visible at once, and durable later.

package main

import (
	"time"

	"go.etcd.io/raft/v3"
	"raftsim"
)

// configure sets the options of 3.6.
func (n *node) configure(options *raft.Config, config raftsim.Config) {
	options.StepDownOnRemoval = true
	if config.ChunkMax%2 == 1 {
		options.AsyncStorageWrites, n.isAsync = true, true
		n.applyDelay = time.Duration(1 + n.host.Rand().Int63n(int64(tick)))
	}
}

// dispatch follows save, which has written the contents of the message to the append thread.
func (n *node) dispatch(ready raft.Ready) {
	for _, m := range ready.Messages {
		switch to := val(m.To); {
		case to == raft.LocalAppendThread && len(m.Responses) > 0:
			n.respondAfterSync(m.Responses)
		case to == raft.LocalApplyThread:
			n.applyAfterDelay(m)
		case to != raft.LocalAppendThread:
			n.send(m, n.promise(m))
		}
	}
}

func (n *node) respondAfterSync(responses []message) {
	var promises []raftsim.Promise // As of the write, because the log may have changed when it is durable.
	for _, r := range responses {
		promises = append(promises, n.promise(r))
	}
	raftsim.Must(n.AfterSync(n.disk, func() {
		for i, r := range responses {
			if val(r.To) == n.raft.BasicStatus().ID {
				n.step(r)
			} else {
				n.send(r, promises[i])
			}
		}
		n.handleReadys()
	}))
}

func (n *node) applyAfterDelay(m message) {
	n.After(n.applyDelay, func() {
		for _, e := range m.Entries {
			if val(e.Index) > n.machine.Applied() { // A snapshot may have overtaken the entry.
				n.apply(e)
			}
		}
		for _, r := range m.Responses {
			n.step(r)
		}
		n.handleReadys()
	})
}
