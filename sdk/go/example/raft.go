package main

// A small Raft in the usual style of Go: a mutex, a goroutine for each peer, timers and blocking calls.
// Section numbers are those of the Raft paper.

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// Environment is the network, the disk and the state machine.
type Environment interface {
	Call(to uint64, request Message) (Message, error)
	Save(record Message)
	Apply(index uint64, command []byte)
}

// Message is a request, a reply or a record on the disk.
type Message struct {
	Type             string
	Term, Vote       uint64
	Index, IndexTerm uint64 // The last entry of a candidate, or the one before Entries.
	Commit           uint64
	Entries          []Entry
	OK               bool
}

// Entry is an entry of the log. A no-op has no command.
type Entry struct {
	Term    uint64
	Command []byte
}

// State is what a node shows of itself.
type State struct {
	Role               int
	Term, Vote, Leader uint64
}

const (
	follower = iota
	candidate
	leader
)

// Raft is one node.
type Raft struct {
	id                  uint64
	voters              []uint64
	election, heartbeat time.Duration
	env                 Environment

	mu       sync.Mutex
	state    State
	log      []Entry // log[0] is a placeholder.
	commit   uint64
	deadline time.Time // Of the next election.
	match    map[uint64]uint64
	wakers   []chan struct{}      // One for each replicating goroutine.
	waiters  map[uint64]chan bool // By index. They learn whether their command was applied.
}

// NewRaft returns a node with an empty log.
func NewRaft(id uint64, voters []uint64, election, heartbeat time.Duration, env Environment) *Raft {
	r := &Raft{id: id, voters: voters, election: election, heartbeat: heartbeat, env: env}
	r.log, r.waiters = make([]Entry, 1), map[uint64]chan bool{}
	r.postponeElection()
	return r
}

// Load replays a record before Run.
func (r *Raft) Load(m Message) {
	r.state.Term, r.state.Vote, r.log = m.Term, m.Vote, append(r.log[:m.Index+1], m.Entries...)
}

// State returns the role and the term.
func (r *Raft) State() State {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state
}

func (r *Raft) last() uint64 { return uint64(len(r.log) - 1) }

func (r *Raft) save(after uint64) {
	r.env.Save(Message{Term: r.state.Term, Vote: r.state.Vote, Index: after, Entries: r.log[after+1:]})
}

func (r *Raft) postponeElection() { r.deadline = time.Now().Add(r.election + rand.N(r.election)) }

// isCurrent adopts a higher term, and reports whether the node is then in the term of the message.
func (r *Raft) isCurrent(m Message) bool {
	if m.Term > r.state.Term {
		r.state = State{Term: m.Term}
		for _, waiter := range r.waiters {
			waiter <- false
		}
		clear(r.waiters)
		r.save(r.last())
	}
	return m.Term == r.state.Term
}

// Run starts elections (5.2), and never returns.
func (r *Raft) Run() {
	for slices.Contains(r.voters, r.id) {
		r.mu.Lock()
		if r.state.Role == leader {
			r.postponeElection()
		} else if !time.Now().Before(r.deadline) {
			r.startElection()
		}
		deadline := r.deadline
		r.mu.Unlock()
		time.Sleep(time.Until(deadline))
	}
}

func (r *Raft) startElection() {
	r.state = State{Role: candidate, Term: r.state.Term + 1, Vote: r.id}
	r.save(r.last())
	r.postponeElection()
	request := Message{Type: "vote", Term: r.state.Term, Index: r.last(), IndexTerm: r.log[r.last()].Term}
	votes := 0
	for _, voter := range r.voters {
		go func() {
			reply := Message{Term: request.Term, OK: true}
			if voter != r.id {
				reply, _ = r.env.Call(voter, request)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			if r.isCurrent(reply) && reply.OK && r.state.Role == candidate {
				if votes++; 2*votes > len(r.voters) {
					r.lead()
				}
			}
		}()
	}
}

func (r *Raft) lead() {
	r.state.Role, r.state.Leader, r.match, r.wakers = leader, r.id, map[uint64]uint64{}, nil
	for _, voter := range r.voters {
		if voter != r.id {
			waker := make(chan struct{}, 1)
			r.wakers = append(r.wakers, waker)
			go r.replicate(voter, r.state.Term, r.last(), waker)
		}
	}
	r.append(nil) // The no-op commits the entries of earlier terms (8).
}

// Propose returns a channel that reports whether the command was applied while this node led.
func (r *Raft) Propose(command []byte) (applied chan bool, isLeader bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state.Role != leader {
		return nil, false
	}
	applied = make(chan bool, 1)
	r.waiters[r.last()+1] = applied
	r.append(command)
	return applied, true
}

func (r *Raft) append(command []byte) {
	r.log = append(r.log, Entry{r.state.Term, command})
	r.save(r.last() - 1)
	r.acknowledge(r.id, r.last())
	for _, waker := range r.wakers {
		select {
		case waker <- struct{}{}:
		default:
		}
	}
}

// replicate serves one follower for one term (5.3).
func (r *Raft) replicate(peer, term, previous uint64, waker chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.state.Term == term {
		request := Message{Type: "append", Term: term, Index: previous, IndexTerm: r.log[previous].Term, Commit: r.commit}
		request.Entries = slices.Clone(r.log[previous+1:])
		r.mu.Unlock()
		reply, err := r.env.Call(peer, request)
		r.mu.Lock()
		if err == nil && r.isCurrent(reply) && reply.Term == term {
			if previous = reply.Index; reply.OK {
				r.acknowledge(peer, reply.Index)
			}
		}
		if reply.OK && previous == r.last() {
			r.mu.Unlock()
			select {
			case <-waker:
			case <-time.After(r.heartbeat):
			}
			r.mu.Lock()
		}
	}
}

// acknowledge counts replicas only for an entry of the leader's own term (5.4.2).
func (r *Raft) acknowledge(node, index uint64) {
	r.match[node] = index
	replicas := 0
	for _, match := range r.match {
		if match >= index {
			replicas++
		}
	}
	if 2*replicas > len(r.voters) && r.log[index].Term == r.state.Term {
		r.commitTo(index)
	}
}

func (r *Raft) commitTo(index uint64) {
	for r.commit < index {
		r.commit++
		if command := r.log[r.commit].Command; command != nil {
			r.env.Apply(r.commit, command)
		}
		if waiter := r.waiters[r.commit]; waiter != nil {
			waiter <- true
			delete(r.waiters, r.commit)
		}
	}
}

// Handle answers a request.
func (r *Raft) Handle(from uint64, m Message) Message {
	r.mu.Lock()
	defer r.mu.Unlock()
	isCurrent := r.isCurrent(m)
	// Committed entries match those of any leader, so a rejected leader can resume from there.
	reply := Message{Type: m.Type + "-reply", Term: r.state.Term, Index: r.commit}
	if isCurrent && m.Type == "vote" {
		reply.OK = r.vote(from, m)
	} else if isCurrent {
		r.state.Role, r.state.Leader = follower, from
		if reply.OK = m.Index <= r.last() && r.log[m.Index].Term == m.IndexTerm; reply.OK {
			reply.Index = m.Index + uint64(len(m.Entries))
			r.merge(m.Index, m.Entries)
			r.commitTo(min(m.Commit, reply.Index))
		}
		r.postponeElection()
	}
	return reply
}

// vote refuses a candidate whose log may lack committed entries (5.4.1).
func (r *Raft) vote(from uint64, m Message) bool {
	lastTerm := r.log[r.last()].Term
	isUpToDate := m.IndexTerm > lastTerm || m.IndexTerm == lastTerm && m.Index >= r.last()
	if !isUpToDate || r.state.Vote != 0 && r.state.Vote != from {
		return false
	}
	r.state.Vote = from
	r.save(r.last())
	r.postponeElection()
	return true
}

// merge truncates the log only at a conflict, because the request may be an old one.
func (r *Raft) merge(after uint64, entries []Entry) {
	for len(entries) > 0 && after < r.last() && r.log[after+1].Term == entries[0].Term {
		after, entries = after+1, entries[1:]
	}
	if len(entries) > 0 {
		r.log = append(r.log[:after+1], entries...)
		r.save(after)
	}
}
