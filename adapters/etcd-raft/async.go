//go:build !noasync

package main

import (
	"time"

	"go.etcd.io/raft/v3"
	"raftsim"
)

// threads are the library's local threads. A write is visible at once, and durable later.
type threads struct {
	syncs      uint64     // The token of the last sync.
	responses  []response // They wait for their syncs.
	applies    []message  // They wait for the apply timer.
	applyDelay time.Duration
}

type response struct {
	message message
	promise raftsim.Promise // As of the write, because the log may have changed when it is durable.
	token   uint64
}

// configure sets the options of 3.6. The library has no use for the size of a chunk, so its parity
// selects the mode: it is the same on all nodes, a campaign varies it, and a scenario can set it.
func (n *node) configure(options *raft.Config, config raftsim.Config) {
	options.StepDownOnRemoval = true
	if config.ChunkMax%2 == 1 {
		options.AsyncStorageWrites = true
		n.threads = &threads{applyDelay: time.Duration(1 + n.host.Rand().Int63n(int64(tick)))}
	}
}

func (n *node) dispatch(ready raft.Ready) {
	t := n.threads
	n.save(ready) // These are the contents of the message to the append thread.
	for _, m := range ready.Messages {
		switch to := val(m.To); {
		case to == raft.LocalAppendThread && len(m.Responses) > 0:
			t.syncs++
			must(n.disk.SyncAsync(t.syncs))
			for _, r := range m.Responses {
				t.responses = append(t.responses, response{r, n.promise(r), t.syncs})
			}
		case to == raft.LocalApplyThread:
			if t.applies = append(t.applies, m); len(t.applies) == 1 {
				n.host.SetTimer(applyTimer, t.applyDelay)
			}
		case to != raft.LocalAppendThread:
			n.send(m, n.promise(m))
		}
	}
}

func (n *node) Synced(token uint64) {
	t, self := n.threads, n.raft.BasicStatus().ID
	for ; len(t.responses) > 0 && t.responses[0].token <= token; t.responses = t.responses[1:] {
		if r := t.responses[0]; val(r.message.To) == self {
			n.step(r.message)
		} else {
			n.send(r.message, r.promise)
		}
	}
	n.handleReadys()
}

func (n *node) applyQueued() {
	for _, m := range n.threads.applies {
		for _, e := range m.Entries {
			if val(e.Index) > n.applied { // A snapshot may have overtaken the entry.
				n.apply(e)
			}
		}
		for _, r := range m.Responses {
			n.step(r)
		}
	}
	n.threads.applies = nil
	n.serveReads()
	n.handleReadys()
}
