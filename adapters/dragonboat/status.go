package main

import (
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/internal/logdb"
	"github.com/lni/dragonboat/v4/internal/raft"
	"github.com/lni/dragonboat/v4/internal/rsm"
	pb "github.com/lni/dragonboat/v4/raftpb"
	"raftsim"
)

// replica points to private fields of the library, whose API shows only the leader and the term.
// The adapter never writes to them.
type replica struct {
	initialized, stopped chan struct{}

	state                                *raft.State
	term, vote, leader, transfer, commit *uint64
	voters, nonVotings                   reflect.Value // Maps from ids to the progress of those replicas.
	info                                 *atomic.Value // Of the last membership change that has taken effect.

	log              *logdb.LogReader // The saved part of the log.
	savedSnapshot    *pb.Snapshot
	receivedSnapshot **pb.Snapshot // It replaces the saved log, and is nil once it is saved.
	recentEntries    *[]pb.Entry   // They replace the end of the saved log.
}

func findReplica(nodeHost *dragonboat.NodeHost) *replica {
	root, _ := raftsim.Field[sync.Map](nodeHost, "mu", "shards").Load(uint64(shard))
	core := reflect.ValueOf(root).Elem().FieldByName("p").FieldByName("raft").Elem()
	number := func(name string) *uint64 { return raftsim.Field[uint64](root, "p", "raft", name) }
	log := *raftsim.Field[*logdb.LogReader](root, "logReader")
	return &replica{
		initialized: *raftsim.Field[chan struct{}](root, "initializedC"),
		stopped:     *raftsim.Field[chan struct{}](root, "stopC"),

		state: raftsim.Field[raft.State](root, "p", "raft", "state"),
		term:  number("term"), vote: number("vote"), leader: number("leaderID"), transfer: number("leaderTransferTarget"),
		commit: raftsim.Field[uint64](root, "p", "raft", "log", "committed"),
		voters: core.FieldByName("remotes"), nonVotings: core.FieldByName("nonVotings"),
		info: raftsim.Field[atomic.Value](root, "shardInfo"),

		log:              log,
		savedSnapshot:    raftsim.Field[pb.Snapshot](log, "snapshot"),
		receivedSnapshot: raftsim.Field[*pb.Snapshot](root, "p", "raft", "log", "inmem", "snapshot"),
		recentEntries:    raftsim.Field[[]pb.Entry](root, "p", "raft", "log", "inmem", "entries"),
	}
}

func (r *replica) role() raftsim.Role {
	switch r.state.String() {
	case "Leader":
		return raftsim.Leader
	case "Candidate":
		return raftsim.Candidate
	case "PreVoteCandidate":
		return raftsim.PreCandidate
	default:
		return raftsim.Follower
	}
}

// changeIndex returns the index of the last membership change that has taken effect.
func (r *replica) changeIndex() uint64 {
	if info, ok := r.info.Load().(*dragonboat.ShardInfo); ok {
		return info.ConfigChangeIndex
	}
	return 0
}

// firstEntries returns the number of entries with which the library adds the first voters, one by one.
// They have term 1, and are committed from the start. raftsim knows no commit without a leader, so they
// are reported as empty entries, which are neither committed nor compacted before a later one.
func (n *node) firstEntries() uint64 { return uint64(n.config.Voters.Len()) }

var noSnapshot pb.Snapshot

// base returns the snapshot that the reported log follows. The entries of CompactionOverhead are not reported.
func (n *node) base() *pb.Snapshot {
	s := n.replica.savedSnapshot
	if received := *n.replica.receivedSnapshot; received != nil && received.Index > s.Index {
		s = received
	}
	if s.Index <= n.firstEntries() {
		return &noSnapshot
	}
	return s
}

func (n *node) Status() raftsim.Status {
	r := n.replica
	if r == nil {
		return raftsim.Status{}
	}
	base := n.base()
	s := raftsim.Status{
		Role: r.role(), Term: *r.term, Vote: *r.vote, Leader: *r.leader, Transfer: *r.transfer,
		Base: base.Index, BaseTerm: base.Term, Members: n.members(),
	}
	if recent := *r.recentEntries; len(recent) > 0 {
		s.Last = recent[len(recent)-1].Index
	} else if received := *r.receivedSnapshot; received != nil {
		s.Last = received.Index
	} else {
		_, s.Last = r.log.GetRange()
	}
	s.Commit = min(*r.commit, max(s.Base, n.store.entries.Last())) // An entry is applied only once it is saved.
	last := &n.reported
	// If an only voter steps down before it has saved a commit, it is reported as the leader that made it until then.
	isFormerLeader := last.Role == raftsim.Leader && s.Role != raftsim.Leader &&
		s.Commit < *r.commit && n.entry(*r.commit).Term == last.Term
	if isFormerLeader {
		s.Role, s.Term, s.Vote, s.Leader, s.Match = last.Role, last.Term, last.Vote, last.Leader, last.Match
	}
	if s.Role == raftsim.Leader && s.Commit < *r.commit {
		// An only voter commits an entry as it appends it. That commit is reported once it is saved or applied,
		// and not after a second voter that the replica has added meanwhile.
		saved := n.store.entries.Get(s.Commit)
		s.Commit = max(last.Commit, n.store.commit, s.Base, n.machine.applied)
		if s.Members.Voters.Len() > 1 {
			s.Members = last.Members
		} else if saved != nil && saved.Term == s.Term {
			// In one event a leader may commit saved entries with its last peer, remove that peer, and commit the rest alone.
			s.Commit = max(s.Commit, saved.Index)
		}
	}
	if s.Commit <= n.firstEntries() {
		s.Commit = 0
	}
	if r.role() == raftsim.Leader {
		for _, peers := range []reflect.Value{r.voters, r.nonVotings} {
			for i := peers.MapRange(); i.Next(); {
				s.Match[i.Key().Uint()] = i.Value().Elem().FieldByName("match").Uint()
			}
		}
	}
	n.reported = s
	return s
}

func (n *node) members() raftsim.Members {
	r := n.replica
	index, base := r.changeIndex(), &n.base().Membership
	switch {
	case index < base.ConfigChangeId && r.role() == raftsim.Follower:
		return membersOf(base) // It is restoring the snapshot, and starts no election until then.
	case index < n.firstEntries():
		return raftsim.Members{Voters: n.config.Voters}
	default:
		return raftsim.Members{Voters: keys(r.voters), Learners: keys(r.nonVotings)}
	}
}

func membersOf(m *pb.Membership) raftsim.Members {
	return raftsim.Members{Voters: keys(reflect.ValueOf(m.Addresses)), Learners: keys(reflect.ValueOf(m.NonVotings))}
}

func keys(m reflect.Value) (ids raftsim.Set) {
	for i := m.MapRange(); i.Next(); {
		ids |= raftsim.SetOf(i.Key().Uint())
	}
	return ids
}

func (n *node) entry(index uint64) *pb.Entry {
	if recent := *n.replica.recentEntries; len(recent) > 0 && index >= recent[0].Index {
		return &recent[index-recent[0].Index]
	}
	e := n.store.entries.Get(index)
	if e == nil {
		panic(fmt.Sprintf("the log store has not returned entry %d of its log", index))
	}
	return e
}

func (n *node) Entry(index uint64) raftsim.Entry {
	if index <= n.firstEntries() {
		return raftsim.Entry{Term: 1}
	}
	e := n.entry(index)
	if e.IsConfigChange() {
		return raftsim.Entry{Term: e.Term, Members: n.resultOfChange(index)}
	}
	if len(e.Cmd) == 0 {
		return raftsim.Entry{Term: e.Term}
	}
	return raftsim.Entry{Term: e.Term, Command: raftsim.Command(raftsim.Get(rsm.GetPayload(*e))).ID()}
}

// resultOfChange returns no members for a change that the library will reject when it applies it.
// That depends on all changes before it.
func (n *node) resultOfChange(index uint64) (result raftsim.Members) {
	base, c := n.base(), configuration{raftsim.Members{Voters: n.config.Voters}, 0, n.firstEntries()}
	if m := &base.Membership; base.Index > 0 {
		c = configuration{membersOf(m), keys(reflect.ValueOf(m.Removed)), m.ConfigChangeId}
	}
	for i := max(base.Index, n.firstEntries()) + 1; i <= index; i++ {
		if e := n.entry(i); e.IsConfigChange() {
			var change pb.ConfigChange
			pb.MustUnmarshal(&change, e.Cmd)
			isOutdated := n.host.Option("ordered-config-change") != 0 && change.ConfigChangeId != c.index
			if !isOutdated && c.apply(change, i) && i == index {
				result = c.Members
			}
		}
	}
	return result
}

type configuration struct {
	raftsim.Members
	removed raftsim.Set
	index   uint64
}

// apply returns false for a change that the library rejects.
func (c *configuration) apply(change pb.ConfigChange, index uint64) bool {
	id := raftsim.SetOf(change.ReplicaID)
	isNew := (c.Voters|c.Learners|c.removed)&id == 0
	isPromotion := c.Learners&id != 0 && change.Type == pb.AddNode && address(change.Address).kind() == nonVoting
	switch {
	case change.Type == pb.RemoveNode && c.Voters != id:
		c.Voters, c.Learners, c.removed = c.Voters&^id, c.Learners&^id, c.removed|id
	case change.Type == pb.AddNode && isNew || isPromotion:
		c.Voters, c.Learners = c.Voters|id, c.Learners&^id
	case change.Type == pb.AddNonVoting && isNew:
		c.Learners |= id
	default:
		return false
	}
	c.index = index
	return true
}
