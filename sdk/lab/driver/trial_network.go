package driver

import (
	"fmt"
	"slices"
	"time"

	"raftsimlab/course/tester"
	"raftsimlab/profile"
)

const (
	trialPeers   = 3
	trialLatency = time.Millisecond
	trialTimeout = 50 * time.Millisecond // Until a call of an isolated peer fails.
	// The peers share a clock. If they started or got a heartbeat at the same instant, those that seed
	// a generator with the time would draw equal timeouts, and split every vote.
	trialSkew = time.Microsecond
	// Heartbeats every millisecond are a fifth of this many requests per second. A solution that
	// answers each rejection at once, forever, would otherwise keep the trial busy for minutes.
	trialStorm = 10000
)

// member is a peer of the trial run, with all that its network and its service have seen.
type member struct {
	*peer
	me         int
	persister  *tester.Persister
	isIsolated bool
	election   electionState

	applied, base int
	heard         time.Time       // When it last got a request.
	gaps          []time.Duration // Between those requests.
	silence       time.Duration   // From the last request to its next own one; 0: it has sent none.
}

// network connects the peers of the trial run, all of which live in one simulated node.
type network struct {
	makeRaft       any
	rules          profile.Rules
	members        [trialPeers]*member
	id             *identifier
	elections      electionCheck
	hasCalled      bool                 // A peer has sent a request.
	isGetStateSlow bool                 // Time has passed during a call of GetState.
	fail           func(symptom string) // It ends the trial run.

	second    time.Time // The start of the current second of virtual time.
	delivered int       // The requests that have arrived in it.
}

// startCluster replaces all peers by new ones without any state.
func (n *network) startCluster() {
	for me, old := range n.members {
		if old != nil {
			old.isIsolated, n.members[me] = true, nil
		}
	}
	for me := range trialPeers {
		n.start(me)
		time.Sleep(trialSkew)
	}
}

// start starts a peer. Its earlier instance keeps running in isolation, because not every edition has
// a method that stops it.
func (n *network) start(me int) {
	m := &member{me: me, election: electionState{got: tally{}, given: map[int]int{}}}
	var state, snapshot []byte
	if old := n.members[me]; old != nil {
		old.isIsolated = true
		state, snapshot = old.persister.ReadRaftState(), old.persister.ReadSnapshot()
		m.applied, m.base = old.base, old.base
	}
	m.persister = tester.NewPersister(n.rules, state, snapshot, func([]byte, []byte) {})
	m.peer = newPeer(n.makeRaft)
	if n.rules.IsBeforeSnapshots {
		go m.readApplyCh(n.rules)
	}
	m.callMake(n.makeRaft, me, trialPeers, m.persister, func(to int, method string, args, reply any) bool {
		return n.call(m, to, method, args, reply)
	})
	n.members[me] = m
	if n.id == nil {
		n.id = newIdentifier(m.value.Type())
	}
	if !n.rules.IsBeforeSnapshots {
		go m.readApplyCh(n.rules)
	}
}

func (m *member) readApplyCh(rules profile.Rules) {
	for value, ok := m.applyCh.Recv(); ok; value, ok = m.applyCh.Recv() {
		message := readApplyMsg(value, rules)
		if !m.takes(message, rules, m.applied) {
			continue
		}
		if message.isSnapshot {
			m.base = message.index
		}
		m.applied = message.index
	}
}

func (n *network) call(from *member, to int, method string, args, reply any) bool {
	n.hasCalled = true
	request, term := encodeRequest(method, args), requestTerm(args)
	n.elections.observeRequest(&from.election, method, term)
	if from.raft != nil {
		n.id.observeVote(from.value, from.me, true)
	}
	if from.silence == 0 && !from.heard.IsZero() && time.Now().After(from.heard) {
		from.silence = time.Since(from.heard)
	}
	time.Sleep(trialLatency + time.Duration(to)*trialSkew)
	target := n.members[to]
	if from.isIsolated || target == nil || target.isIsolated {
		time.Sleep(trialTimeout)
		return false
	}
	n.countDelivery()
	if target.hasResult(method) {
		n.fail(method + " returns a result, which labrpc does not allow; raftsim replaces the course's labrpc, and ignores edits to it")
	}
	if !target.heard.IsZero() {
		target.gaps = append(target.gaps, time.Since(target.heard))
	}
	target.heard, target.silence = time.Now(), 0
	result := target.serve(target.decodeRequest(request))
	n.elections.observeReply(from, target, method, term, result)
	n.id.observeVote(target.value, to, false)
	data := encode(nil, result)
	time.Sleep(trialLatency)
	decode(data, reply)
	return true
}

func (n *network) countDelivery() {
	if time.Since(n.second) >= time.Second {
		n.second, n.delivered = time.Now(), 0
	}
	if n.delivered++; n.delivered > trialStorm {
		n.fail(fmt.Sprintf("its peers sent more than %d RPCs in a second", trialStorm))
	}
}

func (n *network) connected() []*member {
	return slices.DeleteFunc(slices.Clone(n.members[:]), func(m *member) bool { return m.isIsolated })
}

// leader returns the only leader of the connected peers, if all of them are in its term.
func (n *network) leader() (leader *member) {
	defer func(began time.Time) { n.isGetStateSlow = n.isGetStateSlow || time.Now().After(began) }(time.Now())
	members := n.connected()
	first, _ := members[0].GetState()
	for _, m := range members {
		requested := m.election.requestTerm
		term, isLeader := m.GetState()
		if term < requested { // That was a pre-vote.
			n.elections.isRefuted = true
		}
		if term != first || isLeader && leader != nil {
			return nil
		}
		if isLeader {
			leader = m
		}
	}
	return leader
}
