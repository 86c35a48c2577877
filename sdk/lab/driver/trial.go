package driver

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"runtime"
	"slices"
	"time"

	"raftsim"
	"raftsim/goroutines"
	"raftsimlab/profile"
)

// RegisterTrial makes the library a node that runs the trial, and prints the profile as JSON after
// [profile.Marker]. `choices` is the JSON of [profile.Choices].
func RegisterTrial(makeRaft any, module, choices string) {
	options := goroutines.Options{Subject: []string{module}, LockTimeout: patience, FilesAreLogs: true}
	goroutines.Register(raftsim.Declaration{}, options, func(*goroutines.Host, raftsim.Config) *trial {
		t := &trial{network: network{makeRaft: makeRaft}, leaders: map[int]bool{}, entries: map[int]entry{}}
		t.elections = electionCheck{ofWinners: map[string]bool{}, ofFollowers: map[string]bool{}}
		must(json.Unmarshal([]byte(choices), &t.choices))
		t.rules, t.fail = t.choices.Rules, t.endWith
		go t.run()
		return t
	})
}

const (
	patience = 30 * time.Second       // For anything that a solution should do.
	restTime = 500 * time.Millisecond // For several heartbeats.
	reelect  = "elect new leaders repeatedly"
)

// trial takes three peers through elections, replication and snapshots, without losing a packet between
// connected peers. A solution may panic or hang at any point, so the profile is written before each
// step, as it should be if that step never ends. It is for the campaign to explain the bug.
type trial struct {
	network
	choices    profile.Choices
	result     profile.Profile
	step       string // What the solution must do next.
	leaders    map[int]bool
	entries    map[int]entry // The commands that were committed, by index.
	lastIndex  int
	commandMax int
}

// Propose is never called, because the scenario of the trial has no clients.
func (t *trial) Propose(uint64, raftsim.Command) {}

func (t *trial) run() {
	t.result = profile.Profile{Rules: t.rules, Part: profile.Replication, ElectionMin: 300 * time.Millisecond, ElectionMax: time.Second, Heartbeat: 100 * time.Millisecond}
	t.write("elect a leader")
	t.refuse(checkInterface(t.makeRaft))
	t.startCluster()
	t.refuse(t.id.check(t.choices.Fields))
	if t.choices.Part == "" || t.choices.Part == profile.Snapshots {
		t.refuse(t.members[0].checkSnapshotMethods(t.rules))
	}
	if reason := t.members[0].whyNoSnapshots(t.rules); reason != "" && t.choices.Part == profile.Snapshots {
		t.refuse("cannot test part D, because " + reason)
	}
	t.awaitFirstLeader()
	t.notePersistence()
	t.write(reelect)
	t.result.GetStateWaits = t.getStateWaits()
	if !t.measureTimeouts() {
		t.result.Failure = reelect
	}

	t.startCluster()
	identify := func(needed []string) {
		t.result.LeaderRPCs = t.elections.leaderRPCs()
		t.id.identify(&t.result, needed, t.choices.Fields, t.leaders)
		// The status of such a peer could be deferred after every event.
		if t.result.GetStateWaits && t.isGetStateSlow {
			t.result.Level, t.result.Doubt = 0, "GetState waits for a goroutine that sleeps or makes a call before it answers"
		}
	}
	identify(profile.FieldNames[:1])
	t.result.Level = min(t.result.Level, 1)
	identify(t.testParts())
	t.finish()
}

// refuse ends the trial with an error, unless the message is empty.
func (t *trial) refuse(message string) {
	if t.result.Error = message; message != "" {
		t.finish()
	}
}

func (t *trial) notePersistence() {
	if slices.ContainsFunc(t.members[:], func(m *member) bool { return m.persister.RaftStateSize() > 0 }) {
		t.result.Part = profile.Persistence
	}
}

// testParts sets the last part that the solution has, and returns the fields that it needs.
func (t *trial) testParts() []string {
	t.write("replicate commands")
	if t.choices.Part == profile.Elections || t.choices.Part == "" && !t.acceptsCommands() {
		t.endParts(profile.Elections, "Start returns no index")
		return profile.FieldNames[:1]
	}
	first := t.replicate()
	t.notePersistence()
	reason := t.members[0].whyNoSnapshots(t.rules)
	if t.result.Part != profile.Persistence {
		reason = "the solution saves no state"
	}
	if t.choices.Part != profile.Snapshots && (t.choices.Part != "" || reason != "") {
		t.endParts(t.result.Part, reason)
		return profile.FieldNames[:3]
	}
	t.result.Part = profile.Snapshots
	t.write("take and install snapshots")
	if t.snapshot(first); t.choices.Part == "" && t.members[0].persister.SnapshotSize() == 0 {
		t.endParts(profile.Persistence, "Snapshot saves no snapshot")
		return profile.FieldNames[:3]
	}
	t.installSnapshots()
	return profile.FieldNames
}

// endParts notes the last part, and why the next one is not tested, unless the user has chosen it.
func (t *trial) endParts(last profile.Part, reason string) {
	if t.result.Part = last; t.choices.Part == "" {
		t.result.WhyLastPart = reason
	}
}

// write prints the profile. `step` is what the solution must do next, or empty at the end.
func (t *trial) write(step string) {
	t.step = step
	p := t.result
	if step != "" {
		p.Failure, p.Doubt = step, "the trial run ended early"
	}
	if t.choices.Part != "" {
		p.Part = t.choices.Part
	}
	data, err := json.Marshal(p)
	must(err)
	print(profile.Marker, string(data), "\n") // Unlike os.Stderr, this cannot be redirected by the solution.
}

// finish ends the simulation by ending the process.
func (t *trial) finish() {
	t.write("")
	os.Exit(0)
}

func (t *trial) endWith(symptom string) {
	t.result.Symptom = symptom
	t.write(t.step)
	require(false)
}

// require ends the trial with the profile that was written last, unless the solution has succeeded.
func require(hasSucceeded bool) {
	if !hasSucceeded {
		os.Exit(1)
	}
}

func wait(condition func() bool) bool {
	for deadline := time.Now().Add(patience); !condition(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

// ---- elections ----

// lastingLeader waits for a leader that lasts for a while. It returns nil if none comes.
func (t *trial) lastingLeader() (leader *member) {
	hasLasted := wait(func() bool {
		if leader = t.leader(); leader != nil {
			time.Sleep(restTime)
		}
		return leader != nil && leader == t.leader()
	})
	if !hasLasted {
		return nil
	}
	t.leaders[leader.me] = true
	return leader
}

func (t *trial) awaitLeader() *member {
	leader := t.lastingLeader()
	require(leader != nil)
	return leader
}

// awaitFirstLeader says what is missing if no leader comes, as with the course's skeleton. The campaign
// then runs at level 0, and sees only that clients get no replies.
func (t *trial) awaitFirstLeader() {
	if t.lastingLeader() != nil {
		return
	}
	t.result.Symptom = fmt.Sprintf("its peers sent RPCs, but GetState did not show one leader and a common term for %v", restTime)
	if !t.hasCalled {
		t.result.Symptom = fmt.Sprintf("no peer sent an RPC in %v, although a follower must start an election when it hears from no leader (part A)", patience)
	}
	t.write("elect a leader")
	require(false)
}

// getStateWaits detects a solution that answers GetState over a channel. Another goroutine runs only if
// this one blocks.
func (t *trial) getStateWaits() bool {
	runtime.Gosched()
	hasBlocked := false
	go func() { hasBlocked = true }()
	t.members[0].GetState()
	return hasBlocked
}

// measureTimeouts returns false if the solution stops electing leaders after some rounds.
func (t *trial) measureTimeouts() bool {
	const rounds, unit = 12, 10 * time.Millisecond
	var timeouts, heartbeats []time.Duration
	for round := range rounds {
		leader := t.lastingLeader()
		if leader == nil {
			return false
		}
		followers := slices.DeleteFunc(t.connected(), func(m *member) bool { return m == leader })
		followers[0].gaps = nil
		if !wait(func() bool { return len(followers[0].gaps) >= 2 }) {
			return false
		}
		heartbeats = append(heartbeats, slices.Max(followers[0].gaps))
		time.Sleep(heartbeats[0] * time.Duration(round) / rounds)
		// An election timeout lasts from the last request that a follower gets to the first that it sends.
		for _, m := range t.members {
			m.isIsolated = true
		}
		if !wait(func() bool { return followers[0].silence != 0 && followers[1].silence != 0 }) {
			return false
		}
		for _, m := range followers {
			timeouts = append(timeouts, m.silence)
			m.isIsolated = false
		}
		// The samples miss the ends of the range, so it is widened.
		p := &t.result
		p.ElectionMin = max((slices.Min(timeouts) * 19 / 20).Truncate(unit), unit)
		p.ElectionMax = (slices.Max(timeouts) * 11 / 10).Truncate(unit) + 2*unit
		// An election can shorten a gap, so the median counts.
		p.Heartbeat = max(slices.Sorted(slices.Values(heartbeats))[round/2].Round(time.Millisecond), time.Millisecond)
		if t.lastingLeader() == nil {
			return false
		}
		leader.isIsolated = false
	}
	return true
}

// ---- replication ----

// acceptsCommands is false for the skeleton of Start, which returns the index -1.
func (t *trial) acceptsCommands() bool {
	return t.propose(t.awaitLeader()) > 0
}

// propose records the command as committed, which the script ensures unless it says otherwise.
func (t *trial) propose(leader *member) int {
	t.commandMax++
	index, term, isLeader := leader.Start(t.commandMax)
	if isLeader {
		t.entries[index], t.lastIndex = entry{term, uint64(t.commandMax)}, index
	}
	return index
}

// commit has all connected peers apply some commands, and then observes them.
func (t *trial) commit(count int) {
	t.apply(count)
	t.observe()
}

func (t *trial) apply(count int) {
	leader := t.awaitLeader()
	for range count {
		t.propose(leader)
	}
	require(wait(func() bool {
		return !slices.ContainsFunc(t.connected(), func(m *member) bool { return m.applied < t.lastIndex })
	}))
}

// endLogWithCommands calls rest, and commits further commands if there was an election since the last one.
// A new leader may append a no-op, so the trial would not know where the log and the commit index end.
func (t *trial) endLogWithCommands(rest func()) {
	const attempts = 20
	const commands = 2 // A snapshot may end at the first of them.
	isInLaterTerm := func(m *member) bool {
		term, _ := m.GetState()
		return term > t.entries[t.lastIndex].term
	}
	rest()
	for i := 0; i < attempts && slices.ContainsFunc(t.connected(), isInLaterTerm); i++ {
		t.apply(commands)
		rest()
	}
}

func (t *trial) observe() {
	t.endLogWithCommands(func() { time.Sleep(restTime) })
	for _, m := range t.connected() {
		t.id.observe(m.value, truth{t.lastIndex, m.base, t.lastIndex, t.entries})
	}
}

// replicate commits commands in two terms, and returns an index of the first. In between, an isolated
// leader has entries that are never committed, which distinguish its commit index from its last index. Fewer
// entries replace them, so its log gets shorter.
func (t *trial) replicate() int {
	const uncommitted = 10 // More than the 4 commands that follow, and the no-ops of several leaders.
	t.commit(3)
	var leader *member
	t.endLogWithCommands(func() { leader = t.awaitLeader() })
	committed, entries := t.lastIndex, maps.Clone(t.entries)
	leader.isIsolated = true
	for range uncommitted {
		t.propose(leader)
	}
	time.Sleep(t.result.Heartbeat)
	t.id.observe(leader.value, truth{committed, 0, t.lastIndex, t.entries})
	t.entries = entries
	t.commit(3)
	leader.isIsolated = false
	t.commit(1)
	return committed - 1
}

// ---- snapshots ----

func (t *trial) snapshot(index int) {
	for _, m := range t.connected() {
		m.callSnapshot(index, encodeSnapshot(t.rules, index, nil))
	}
	time.Sleep(restTime)
	for _, m := range t.connected() {
		if m.persister.SnapshotSize() > 0 {
			m.base = index
		}
	}
	t.observe()
}

// installSnapshots observes each way in which a log gets a new base, because a solution may lay out its
// log differently in each: a snapshot from the leader, one of the whole log, and a restart.
func (t *trial) installSnapshots() {
	follower := t.members[(t.awaitLeader().me+1)%trialPeers]
	follower.isIsolated = true
	t.commit(3)
	t.snapshot(t.lastIndex - 1)
	follower.isIsolated = false
	t.commit(1)
	t.snapshot(t.lastIndex)
	t.commit(1)
	t.start(follower.me)
	t.commit(1)
}
