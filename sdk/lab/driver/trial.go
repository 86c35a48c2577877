package driver

import (
	"encoding/json"
	"maps"
	"os"
	"runtime"
	"slices"
	"time"

	"raftsim"
	"raftsim/goroutines"
	"raftsimlab/profile"
)

// RegisterTrial makes the library a node that runs the trial, and writes the profile as JSON to the file
// that the variable RAFTSIM_LAB_PROFILE names. `choices` is the JSON of [profile.Choices].
func RegisterTrial(makeRaft any, module, choices string) {
	options := goroutines.Options{Subject: []string{module}, LockTimeout: patience}
	goroutines.Register(raftsim.Declaration{}, options, func(*goroutines.Host, raftsim.Config) *trial {
		t := &trial{network: network{makeRaft: makeRaft}, leaders: map[int]bool{}, entries: map[int]entry{}}
		must(json.Unmarshal([]byte(choices), &t.choices))
		go t.run()
		return t
	})
}

const (
	patience = 30 * time.Second       // For anything that a solution should do.
	restTime = 500 * time.Millisecond // For several heartbeats.
)

// trial takes three peers through elections, replication and snapshots, without losing a packet between
// connected peers. A solution may panic or hang at any point, so the profile is written before each
// step, as it should be if that step never ends. A campaign then finds the same bug, and explains it.
type trial struct {
	network
	choices    profile.Choices
	result     profile.Profile
	leaders    map[int]bool
	entries    map[int]entry // The commands that were committed, by index.
	lastIndex  int
	commandMax int
}

// Propose is never called, because the scenario of the trial has no clients.
func (t *trial) Propose(uint64, raftsim.Command) {}

func (t *trial) run() {
	t.result = profile.Profile{Part: profile.Replication, ElectionMin: 300 * time.Millisecond, ElectionMax: time.Second, Heartbeat: 100 * time.Millisecond}
	t.write("elect a leader")
	for me := range trialPeers {
		t.start(me)
	}
	if t.result.Error = t.id.check(t.choices.Fields); t.result.Error != "" {
		t.finish()
	}
	t.awaitLeader()
	t.write("elect new leaders")
	t.measureTimeouts()

	if t.id.identify(&t.result, profile.FieldNames[:1], t.choices.Fields, t.leaders); t.getStateBlocks() {
		t.result.Level, t.result.Fields, t.result.Doubt = 0, nil, "GetState waits for another goroutine"
	}
	canReport := t.result.Level > 0
	t.result.Level = min(t.result.Level, 1)
	needed := t.testParts()
	if canReport {
		t.id.identify(&t.result, needed, t.choices.Fields, t.leaders)
	}
	t.finish()
}

// testParts sets the last part that the solution has, and returns the fields that it needs.
func (t *trial) testParts() []string {
	if t.members[0].persister.RaftStateSize() > 0 {
		t.result.Part = profile.Persistence
	}
	t.write("replicate commands")
	if t.choices.Part == profile.Elections || t.choices.Part == "" && !t.acceptsCommands() {
		t.result.Part = profile.Elections
		return profile.FieldNames[:1]
	}
	first := t.replicate()
	if t.members[0].persister.RaftStateSize() > 0 {
		t.result.Part = profile.Persistence
	}
	if t.choices.Part != profile.Snapshots && (t.choices.Part != "" || t.result.Part != profile.Persistence) {
		return profile.FieldNames[:3]
	}
	t.result.Part = profile.Snapshots
	t.write("take and install snapshots")
	if t.snapshot(first); t.choices.Part == "" && t.members[0].persister.SnapshotSize() == 0 {
		t.result.Part = profile.Persistence
		return profile.FieldNames[:3]
	}
	t.installSnapshots()
	return profile.FieldNames
}

// write saves the profile. `step` is what the solution must do next, or empty at the end.
func (t *trial) write(step string) {
	p := t.result
	if p.Unfinished = step; t.choices.Part != "" {
		p.Part = t.choices.Part
	}
	data, err := json.Marshal(p)
	must(err)
	must(os.WriteFile(os.Getenv("RAFTSIM_LAB_PROFILE"), data, 0o666))
}

// finish and await end the simulation by ending the process.
func (t *trial) finish() {
	t.write("")
	os.Exit(0)
}

func await(condition func() bool) {
	for deadline := time.Now().Add(patience); !condition(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			os.Exit(1)
		}
	}
}

// ---- elections ----

// awaitLeader returns a leader that has lasted for a while.
func (t *trial) awaitLeader() (leader *member) {
	await(func() bool {
		if leader = t.leader(); leader != nil {
			time.Sleep(restTime)
		}
		return leader != nil && leader == t.leader()
	})
	t.leaders[leader.me] = true
	return leader
}

// getStateBlocks detects a solution that answers GetState over a channel, which a status report cannot
// wait for. Another goroutine runs only if this one blocks.
func (t *trial) getStateBlocks() bool {
	runtime.Gosched()
	hasBlocked := false
	go func() { hasBlocked = true }()
	t.members[0].GetState()
	return hasBlocked
}

// measureTimeouts takes a follower's election timeout as the time from the last request that it got to
// the first one that it sends.
func (t *trial) measureTimeouts() {
	const rounds = 12
	var timeouts, heartbeats []time.Duration
	for round := range rounds {
		leader := t.awaitLeader()
		followers := slices.DeleteFunc(t.connected(), func(m *member) bool { return m == leader })
		followers[0].gaps = nil
		await(func() bool { return len(followers[0].gaps) >= 2 })
		heartbeats = append(heartbeats, slices.Max(followers[0].gaps))
		time.Sleep(heartbeats[0] * time.Duration(round) / rounds)
		for _, m := range t.members {
			m.isIsolated = true
		}
		await(func() bool { return followers[0].silence != 0 && followers[1].silence != 0 })
		for _, m := range followers {
			timeouts = append(timeouts, m.silence)
			m.isIsolated = false
		}
		t.awaitLeader()
		leader.isIsolated = false
	}
	slices.Sort(heartbeats)
	// The samples miss the ends of the range, so it is widened.
	p, unit := &t.result, 10*time.Millisecond
	p.ElectionMin = max((slices.Min(timeouts) * 19 / 20).Truncate(unit), unit)
	p.ElectionMax = (slices.Max(timeouts) * 11 / 10).Truncate(unit) + 2*unit
	p.Heartbeat = min(max(heartbeats[rounds/2].Round(time.Millisecond), time.Millisecond), p.ElectionMin-time.Millisecond)
}

// ---- replication ----

// acceptsCommands is false for the skeleton of Start, which returns the index -1.
func (t *trial) acceptsCommands() bool {
	index, _, _ := t.propose(t.awaitLeader())
	return index > 0
}

// propose records the command as committed, which the script ensures unless it says otherwise.
func (t *trial) propose(leader *member) (index int, e entry, isLeader bool) {
	t.commandMax++
	index, term, isLeader := leader.Start(t.commandMax)
	e = entry{term, uint64(t.commandMax)}
	if isLeader {
		t.entries[index], t.lastIndex = e, index
	}
	return index, e, isLeader
}

// commit has all connected peers apply some commands, and then observes them.
func (t *trial) commit(count int) {
	leader := t.awaitLeader()
	for range count {
		t.propose(leader)
	}
	await(func() bool {
		return !slices.ContainsFunc(t.connected(), func(m *member) bool { return m.applied < t.lastIndex })
	})
	t.observe()
}

func (t *trial) observe() {
	time.Sleep(restTime)
	for _, m := range t.connected() {
		t.id.observe(m.value, truth{t.lastIndex, m.base, t.lastIndex, t.entries})
	}
}

// replicate commits commands in two terms, and returns an index of the first. In between, an isolated
// leader has an entry that is never committed, which distinguishes its commit index from its last index.
func (t *trial) replicate() int {
	t.commit(3)
	leader, committed, entries := t.awaitLeader(), t.lastIndex, maps.Clone(t.entries)
	leader.isIsolated = true
	t.propose(leader)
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
		m.Snapshot(index, encodeSnapshot(index, nil))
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
