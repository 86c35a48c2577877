// A server may put the requests of several clients into one proposal. With the option batched-proposals,
// empty entries stand for the other requests, so that none has to wait for its batch.

package main

import (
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
