// This program connects hashicorp/raft to raftsim. The library runs unchanged, with all its
// goroutines and timers. A node is its state machine, its stores and its transport.
package main

import (
	"encoding/binary"
	"io"
	"reflect"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"raftsim"
	"raftsim/goroutines"
)

const timeout = 200 * time.Millisecond

func init() {
	goroutines.Register(raftsim.Declaration{
		Level: 3,
		Capabilities: raftsim.Snapshots | raftsim.Membership | raftsim.Reads | raftsim.Transfers |
			raftsim.CheckQuorum | preVoteCapability,
		Requirements: raftsim.EqualOptions, // The leader's lease cannot be disabled.
		// A follower's timer takes up to two timeouts, and then looks back for one.
		Heartbeat: timeout / 5, ElectionMin: timeout, ElectionMax: 3 * timeout,
	}, goroutines.Options{Subject: []string{"github.com/hashicorp/raft"}}, start)
}

func main() {}

type node struct {
	*store
	host   *goroutines.Host
	config raftsim.Config
	raft   *raft.Raft
	rpcs   chan raft.RPC
	turn   chan bool // A lock that keeps proposals in order.

	onHeartbeat   func(raft.RPC)
	verifiesReads bool
	barrierTerm   uint64 // The last term in which this node has applied a barrier.

	// These are only for Status.
	commit, latest, latestIndex          reflect.Value // Private fields, which older releases do not export.
	preVoteTerm, electionTerm, matchTerm uint64
	transfer                             raftsim.ID
	match                                [raftsim.NodeMax + 1]uint64
}

func start(host *goroutines.Host, config raftsim.Config) *node {
	n := &node{host: host, config: config, rpcs: make(chan raft.RPC), turn: make(chan bool, 1)}
	options := raft.DefaultConfig()
	options.LocalID, _ = name(config.ID)
	options.HeartbeatTimeout, options.ElectionTimeout, options.LeaderLeaseTimeout = timeout, timeout, timeout
	options.CommitTimeout, options.SnapshotInterval, options.ShutdownOnRemove = timeout/2, time.Hour, false
	options.MaxAppendEntries, options.TrailingLogs = config.BatchMax, uint64(config.Window/4)
	if options.Logger = hclog.NewNullLogger(); config.IsTracing {
		options.Logger = hclog.New(&hclog.LoggerOptions{Output: host.Logger().Writer(), DisableTime: true})
	}
	configurePreVote(options, config.PreVote)
	n.store = openStore(host.Host, func(s *store) {
		var first raft.Configuration
		for _, id := range config.Voters.IDs() {
			server, address := name(id)
			first.Servers = append(first.Servers, raft.Server{ID: server, Address: address})
		}
		if config.Voters.Has(config.ID) {
			must(raft.BootstrapCluster(options, s, s, s, n, first))
		}
	})
	if config.IsProbe {
		return n
	}
	// VerifyLeader has a bug that ends most runs in which it is used, so most nodes read by Barrier.
	n.verifiesReads = host.Rand().Intn(16) == 0
	n.raft = get(raft.NewRaft(options, n, n, n, n, n))
	private := reflect.ValueOf(n.raft).Elem()
	n.commit = private.FieldByName("commitIndex")
	n.latest = private.FieldByName("configurations").FieldByName("latest")
	n.latestIndex = private.FieldByName("configurations").FieldByName("latestIndex")
	return n
}

// ---- requests ----

func (n *node) Propose(request uint64, command raftsim.Command) {
	n.turn <- true
	future := n.raft.Apply(command, timeout)
	<-n.turn
	if err := future.Error(); err == nil {
		n.host.Reply(request, raftsim.OK)
	} else {
		n.fail(request, err)
	}
}

func (n *node) fail(request uint64, err error) {
	if n.host.Logf("%v", err); err == raft.ErrLeadershipLost {
		n.host.Reply(request, raftsim.Unknown)
	} else {
		n.host.Refuse(request, number(n.raft.Leader()))
	}
}

// Read waits for a barrier, or like Consul for one barrier in each term and then for VerifyLeader.
func (n *node) Read(request uint64) {
	term, check := n.term, raft.Future(nil)
	if n.verifiesReads && n.barrierTerm == term {
		check = n.raft.VerifyLeader()
	} else {
		check = n.raft.Barrier(timeout)
	}
	if check.Error() != nil || n.term != term {
		n.host.Refuse(request, number(n.raft.Leader()))
		return
	}
	n.barrierTerm = term
	n.host.Reply(request, raftsim.OK)
}

func (n *node) Transfer(request uint64, target raftsim.ID) {
	// The library leaves it to its caller to name a voter.
	if !n.configuration().Voters.Has(target) || n.raft.LeadershipTransferToServer(name(target)).Error() != nil {
		n.host.Refuse(request, number(n.raft.Leader()))
	}
}

// Change refuses to change more than one server, because the library has no joint configurations.
func (n *node) Change(request uint64, wanted raftsim.Members, _ bool) {
	now, index := n.configuration(), n.latestIndex.Uint()
	changed := (now.Voters ^ wanted.Voters) | (now.Learners ^ wanted.Learners)
	if changed.Len() != 1 {
		n.host.Refuse(request, number(n.raft.Leader()))
		return
	}
	var future raft.IndexFuture
	switch id, address := name(changed.IDs()[0]); {
	case wanted.Voters&changed != 0:
		future = n.raft.AddVoter(id, address, index, timeout)
	case wanted.Learners&changed == 0:
		future = n.raft.RemoveServer(id, index, timeout)
	case now.Voters&changed != 0:
		future = n.raft.DemoteVoter(id, index, timeout)
	default:
		future = n.raft.AddNonvoter(id, address, index, timeout)
	}
	if err := future.Error(); err != nil {
		n.fail(request, err)
	}
}

func (n *node) Compact() { n.raft.Snapshot() }

// ---- raft.FSM ----

// An image is the host's snapshot. It is stored after its index, which Restore needs.
type image []byte

func (n *node) Apply(entry *raft.Log) any           { n.host.Apply(entry.Index, entry.Data); return nil }
func (n *node) Snapshot() (raft.FSMSnapshot, error) { return image(n.host.Snapshot()), nil }
func (i image) Release()                            {}

func (i image) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(append(binary.LittleEndian.AppendUint64(nil, sink.(*snapshot).Meta.Index), i...))
	return err
}

func (n *node) Restore(source io.ReadCloser) error {
	data := get(io.ReadAll(source))
	n.host.Restore(binary.LittleEndian.Uint64(data), data[8:])
	return nil
}

// ---- reports for raftsim's checks ----

// SetUint64 notes the start of an election, because the library calls a pre-candidate a candidate.
func (n *node) SetUint64(key []byte, value uint64) error {
	if n.raft != nil && n.raft.State() == raft.Candidate && string(key) == keyTerm {
		n.electionTerm = value
	}
	return n.store.SetUint64(key, value)
}

func (n *node) configuration() raftsim.Members {
	return members(*(*raft.Configuration)(n.latest.Addr().UnsafePointer()))
}

func (n *node) Status() raftsim.Status {
	s := n.status()
	if n.raft == nil {
		return s
	}
	s.Leader, s.Commit = number(n.raft.Leader()), n.commit.Uint()
	if !n.isAdopting {
		s.Members = n.configuration()
	}
	switch state := n.raft.State(); {
	case state == raft.Leader:
		s.Role, s.Transfer = raftsim.Leader, n.transfer
		if n.matchTerm == s.Term {
			s.Match = n.match
		}
	case state == raft.Candidate && n.preVoteTerm > s.Term:
		s.Role = raftsim.PreCandidate
	case state == raft.Candidate && n.electionTerm == s.Term:
		s.Role = raftsim.Candidate
	}
	return s
}
