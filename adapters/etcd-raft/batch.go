// A server may put the requests of several clients into one proposal. With the option batched-proposals,
// empty entries stand for the other requests, so that none has to wait for its batch.

package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"raftsim"
)

// proposeCommand batches only some commands, because a longer log makes each start slower.
func (n *node) proposeCommand(command []byte) error {
	if !n.isOn("batched-proposals") || n.host.Rand().Intn(8) != 0 {
		return n.raft.Propose(command)
	}
	return n.proposeBatch(own(&pb.Entry{}), own(&pb.Entry{Data: command}), own(&pb.Entry{}))
}

func (n *node) proposeChange(change pb.ConfChangeI) error {
	if !n.isOn("batched-proposals") {
		return n.raft.ProposeConfChange(change)
	}
	kind, data, err := pb.MarshalConfChange(change)
	raftsim.Must(err)
	return n.proposeBatch(own(&pb.Entry{}), own(&pb.Entry{Type: ref(kind), Data: data}))
}

func (n *node) proposeBatch(entries ...entry) error {
	return n.raft.Step(own(&pb.Message{Type: ref(pb.MsgProp), From: ref(n.raft.BasicStatus().ID), Entries: entries}))
}

// A retry holds a change that this leader has appended, but has not applied.
type retry struct {
	change        pb.ConfChangeI
	term, applied uint64 // As of the last attempt.
	left          int
}

const retriesMax = 4 // Each refusal appends an empty entry.

// retryChange proposes the change again whenever entries before it have been applied, and the library must refuse it.
// raftsim's own requests seldom arrive between two entries of a batch.
func (n *node) retryChange() {
	r := &n.retry
	if r.left == 0 {
		return
	}
	if s := n.raft.BasicStatus(); s.RaftState != raft.StateLeader || val(s.Term) != r.term {
		r.left = 0
	} else if s.Applied > r.applied {
		r.applied, r.left = s.Applied, r.left-1
		_ = n.raft.ProposeConfChange(r.change)
	}
}
