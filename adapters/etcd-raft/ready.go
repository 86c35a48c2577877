// This file handles Readys as documented: save, send, apply, Advance. With asynchronous storage
// writes, async.go takes over after the save.

package main

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"raftsim"
)

func (n *node) handleReadys() {
	for n.idleTicks = 0; !n.isBusy && n.raft.HasReady(); {
		ready, term := n.raft.Ready(), val(n.hard.Term)
		switch mustSync := n.save(ready); {
		case n.isAsync:
			n.dispatch(ready)
		case mustSync:
			n.sync(ready, term == val(n.hard.Term))
		default:
			n.finish(ready)
		}
		for _, read := range ready.ReadStates {
			n.machine.AwaitIndex(binary.LittleEndian.Uint64(read.RequestCtx), read.Index)
		}
		n.retryChange()
	}
}

func (n *node) sync(ready raft.Ready, isTermDurable bool) {
	sendsFirst := n.sendsBeforeSync && isTermDurable && n.raft.BasicStatus().RaftState == raft.StateLeader
	if sendsFirst { // D 10.2.1
		n.sendAll(ready.Messages)
		ready.Messages = nil
	}
	// An old leader counts its own copy at once, so it must not act until that copy is durable.
	m := members(n.conf)
	if !n.syncsInBackground || (countsUnsyncedEntries && (sendsFirst || (m.Voters|m.Outgoing).Len() == 1)) {
		raftsim.Must(n.disk.Sync())
		n.finish(ready)
		return
	}
	n.isBusy = true
	n.syncInBackground(func() {
		n.isBusy = false
		n.finish(ready)
		n.handleReadys()
	})
}

func (n *node) syncInBackground(done func()) {
	n.pendingSyncs++
	raftsim.Must(n.AfterSync(n.disk, func() {
		n.pendingSyncs, n.hungTicks = n.pendingSyncs-1, 0
		done()
	}))
}

// isDiskHung is a watchdog, which each tick calls. With asynchronous storage writes, the library keeps
// sending heartbeats however long a write takes, so only the server can end such a leadership.
func (n *node) isDiskHung() bool {
	const hungTicksMax = 8 * electionTicks
	if n.pendingSyncs > 0 {
		n.hungTicks++
	}
	return n.hungTicks > hungTicksMax
}

// finish handles a Ready whose writes are durable. Like etcd's server, it calls Advance before the state
// machine is done, unless there is a change, of which the library must not start another until it is applied.
func (n *node) finish(ready raft.Ready) {
	n.synced(ready)
	n.sendAll(ready.Messages)
	for _, e := range ready.CommittedEntries {
		n.machine.Commit(val(e.Index))
		n.isBusy = n.isBusy || val(e.Type) != pb.EntryNormal
	}
	if n.isBusy {
		n.enqueue(ready.CommittedEntries, func() {
			n.isBusy = false
			n.raft.Advance(ready)
		})
		if n.isBusy && n.applyDelay > tick { // The node sends nothing meanwhile, which liveness does not allow for long.
			n.After(tick, n.applyCommitted)
		}
	} else {
		n.enqueue(ready.CommittedEntries, func() {})
		n.raft.Advance(ready)
	}
}

// ---- sending ----

// names has the words of raftsim's scenarios.
var names = map[pb.MessageType]string{
	pb.MsgApp: "append", pb.MsgAppResp: "append-reply", pb.MsgVote: "vote", pb.MsgVoteResp: "vote-reply",
	pb.MsgPreVote: "pre-vote", pb.MsgPreVoteResp: "pre-vote-reply", pb.MsgSnap: "snapshot",
	pb.MsgHeartbeat: "heartbeat", pb.MsgHeartbeatResp: "heartbeat-reply", pb.MsgTimeoutNow: "timeout-now",
	pb.MsgReadIndex: "read-index", pb.MsgReadIndexResp: "read-index-reply", pb.MsgTransferLeader: "transfer",
	pb.MsgProp: "proposal",
}

func (n *node) sendAll(messages []message) {
	for _, m := range messages {
		n.send(m, n.promise(m))
	}
}

func (n *node) send(m message, promise raftsim.Promise) {
	if packet := encode(pointer(m)); n.isTracing {
		n.host.SendPromise(val(m.To), packet, promise, "%s %d/%d term %d entries %d commit %d rejected %t",
			names[val(m.Type)], val(m.LogTerm), val(m.Index), val(m.Term), len(m.Entries), val(m.Commit), val(m.Reject))
	} else {
		n.host.SendPromise(val(m.To), packet, promise, "")
	}
	if val(m.Type) == pb.MsgSnap {
		n.reportSnapshot(val(m.To))
	}
}

// reportSnapshot does not know whether the snapshot arrives. If a lost one is reported as finished, the
// library finds out from the next rejection. A transport can also time out after the delivery.
func (n *node) reportSnapshot(to raftsim.ID) {
	if n.reportDelay == 0 {
		n.raft.ReportSnapshot(to, raft.SnapshotFinish)
		return
	}
	n.After(n.reportDelay, func() {
		status := raft.SnapshotFinish
		if n.host.Rand().Intn(2) == 0 {
			status = raft.SnapshotFailure
		}
		n.raft.ReportSnapshot(to, status)
		n.handleReadys()
	})
}

// ---- applying ----

type batch struct {
	entries []entry
	done    func()
}

func (n *node) enqueue(entries []entry, done func()) {
	if len(entries) > 0 {
		n.batches = append(n.batches, batch{entries, done})
		n.applyDue()
	}
}

// applyDue delays the state machine without limiting its throughput: after each delay it applies all
// that is committed by then, in however many batches the library returns it.
func (n *node) applyDue() {
	for len(n.batches) > 0 && (n.applyDelay == 0 || val(n.batches[0].entries[0].Index) <= n.dueIndex) {
		b := n.batches[0]
		n.batches = n.batches[1:]
		for _, e := range b.entries {
			if val(e.Index) > n.machine.Applied() { // A snapshot may have overtaken the entry.
				n.apply(e)
			}
		}
		b.done()
	}
	if len(n.batches) > 0 && !n.isDelayed {
		n.isDelayed = true
		n.After(n.applyDelay, func() {
			n.isDelayed = false
			n.applyCommitted()
		})
	}
}

func (n *node) applyCommitted() {
	n.dueIndex = val(n.raft.BasicStatus().Commit)
	n.applyDue()
	n.handleReadys()
}

func (n *node) apply(e entry) {
	if val(e.Type) == pb.EntryNormal {
		n.machine.Apply(val(e.Index), e.Data)
		return
	}
	n.retry = retry{}
	n.conf = own(n.raft.ApplyConfChange(changeOf(e)))
	n.machine.Apply(val(e.Index), nil)
	s, m := n.raft.BasicStatus(), members(n.conf)
	if s.RaftState == raft.StateLeader && !(m.Voters | m.Outgoing | m.Learners).Has(s.ID) {
		n.host.Exit() // The library leaves it to the server to stop a leader that was removed.
	}
}

func changeOf(e entry) confChange {
	if val(e.Type) == pb.EntryConfChange {
		return decode[pb.ConfChange](e.Data).AsV2()
	}
	return own(decode[pb.ConfChangeV2](e.Data))
}
