// This file has the reports for raftsim's checks.

package main

import (
	"encoding/json"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"raftsim"
)

var roles = [...]raftsim.Role{
	raft.StatePreCandidate: raftsim.PreCandidate, raft.StateCandidate: raftsim.Candidate, raft.StateLeader: raftsim.Leader,
}

func (n *node) Status() raftsim.Status {
	s, base, last := n.raft.BasicStatus(), n.stored.Metadata, raftsim.Get(n.log.LastIndex())
	// Others may commit entries that they have yet to save. Before 3.6, so may a leader that is the only voter.
	// A candidate reports the commit index that it has recovered, which would otherwise look like its commit as a leader.
	isSavedCandidate := s.RaftState == raft.StateCandidate && val(s.Term) == val(n.hard.Term)
	if n.isAsync || ((s.RaftState == raft.StateLeader || isSavedCandidate) && val(s.Commit) <= last) {
		n.machine.Commit(val(s.Commit))
	}
	status := raftsim.Status{
		Role: roles[s.RaftState], Term: val(s.Term), Vote: val(s.Vote), Leader: s.Lead, Transfer: s.LeadTransferee,
		Commit: n.machine.Committed(), Base: val(base.Index), BaseTerm: val(base.Term), Last: last,
		Members: members(n.conf),
	}
	if n.next = [len(n.next)]uint64{}; s.RaftState == raft.StateLeader {
		n.raft.WithProgress(func(id uint64, _ raft.ProgressType, p tracker.Progress) {
			status.Match[id], n.next[id] = p.Match, p.Next
		})
	} else if s.RaftState == raft.StateCandidate && status.Term != val(n.hard.Term) {
		status.Role = raftsim.Follower // The log with which it asks for votes comes with its next Ready.
	}
	return status
}

// NextIndexes follows Status.
func (n *node) NextIndexes() [raftsim.NodeMax + 1]uint64 { return n.next }

// entry avoids MemoryStorage.Entries, which computes the size of the entry's encoding.
func (n *node) entry(index uint64) entry {
	entries := *n.entries
	return entries[1:][index-val(entries[0].Index)-1]
}

func (n *node) Entry(index uint64) raftsim.Entry {
	e := n.entry(index)
	if val(e.Type) != pb.EntryNormal {
		return raftsim.Entry{Term: val(e.Term), Members: n.membersAt(index)}
	} else if len(e.Data) > 0 {
		return raftsim.Entry{Term: val(e.Term), Command: raftsim.Command(e.Data).ID()}
	}
	return raftsim.Entry{Term: val(e.Term)}
}

// membersAt returns the result of a change. An empty one leaves the preceding joint configuration.
func (n *node) membersAt(index uint64) (m raftsim.Members) {
	if index <= val(n.stored.Metadata.Index) {
		m = members(n.stored.Metadata.ConfState)
	} else if stated := statedMembers(n.entry(index)); stated != nil {
		return *stated
	} else {
		m = n.membersAt(index - 1)
	}
	m.Outgoing = 0
	return m
}

// statedMembers returns nil for an entry whose context names no configuration.
func statedMembers(e entry) *raftsim.Members {
	switch val(e.Type) {
	case pb.EntryConfChange:
		return membersOfV1(e.Data)
	case pb.EntryConfChangeV2:
		return membersOfV2(e.Data)
	}
	return nil
}

var (
	membersOfV1 = raftsim.Memoize(func(data []byte) *raftsim.Members { return parseMembers(decode[pb.ConfChange](data).Context) })
	membersOfV2 = raftsim.Memoize(func(data []byte) *raftsim.Members { return parseMembers(decode[pb.ConfChangeV2](data).Context) })
)

func parseMembers(context []byte) (m *raftsim.Members) {
	if len(context) > 0 {
		raftsim.Must(json.Unmarshal(context, &m))
	}
	return m
}

func members(c confState) raftsim.Members {
	learners := raftsim.SetOf(c.Learners...) | raftsim.SetOf(c.LearnersNext...)
	return raftsim.Members{Voters: raftsim.SetOf(c.Voters...), Outgoing: raftsim.SetOf(c.VotersOutgoing...), Learners: learners}
}

func (n *node) promise(m message) (none raftsim.Promise) {
	kind, term, index := val(m.Type), val(m.Term), val(m.Index)
	switch indexTerm, err := n.log.Term(index); {
	case val(m.Reject):
	case kind == pb.MsgVote && !n.isAsync: // Otherwise the request precedes the vote's sync.
		return raftsim.Promise{Type: raftsim.PromiseVote, Term: term, Candidate: val(m.From)}
	case kind == pb.MsgVoteResp:
		return raftsim.Promise{Type: raftsim.PromiseVote, Term: term, Candidate: val(m.To)}
	case kind == pb.MsgPreVoteResp: // The message has the term of the election that would follow.
		return raftsim.Promise{Type: raftsim.PromisePreVote, Term: term - 1, Candidate: val(m.To)}
	case kind == pb.MsgAppResp && index > 0 && err == nil:
		return raftsim.Promise{Type: raftsim.PromiseAppend, Term: term, Index: index, IndexTerm: indexTerm}
	}
	return none
}
