package main

import (
	"cmp"
	"reflect"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"raftsim"
)

// Every version declares all options, so that a scenario runs on each.
var options = []raftsim.Option{
	// Fields of raft.Config.
	{Name: "trailing-logs", Values: []uint64{0, 10240}}, // With the default, 10240, no run sends a snapshot.
	// The value 0 stands for the setting batch-max.
	{Name: "max-append-entries", Values: []uint64{0, 64}},
	{Name: "shutdown-on-remove", Values: []uint64{1, 0}},
	{Name: "batch-apply-ch", Values: []uint64{0, 1}},
	{Name: "no-snapshot-restore-on-start", Values: []uint64{0, 1}},
	// RestoreCommittedLogs restores this many entries after the snapshot; see GetCommitIndex.
	{Name: "restore-committed-logs", Values: []uint64{0, 128, 16, 2, restoreAll}},
	{Name: "snapshot-interval-ms", Values: []uint64{120000, 200}},
	{Name: "election-timeout-ms", Values: []uint64{200, 300}},
	{Name: "commit-timeout-ms", Values: []uint64{100, 25}},

	// The application around the library.
	// Above 1, the transport has pipelines.
	{Name: "rpcs-in-flight", Values: []uint64{1, 2, 128}},
	// Heartbeats are handled beside the main loop, as in the library's TCP transport.
	{Name: "heartbeat-fast-path", Values: []uint64{1, 0}},
	// The store refuses gaps, so the library deletes the whole log when it installs a snapshot.
	{Name: "monotonic-log-store", Values: []uint64{0, 1}},
	// A LogCache of this capacity stands before the store.
	{Name: "log-cache", Values: []uint64{0, 512, 4}},
	{Name: "retained-snapshots", Values: []uint64{2, 1}},
	{Name: "fsm", Values: []uint64{0, batchingFSM, configurationFSM}},
	// Each state machine applies in bursts, after its own delay below this limit.
	{Name: "apply-delay-ms", Values: []uint64{0, 5, 50, 250}},
	// A read uses VerifyLeader after one Barrier in each term, instead of a Barrier of its own.
	{Name: "verify-leader", Values: []uint64{0, 1}},
	// If the target is the only other voter, the library chooses it.
	{Name: "transfer-without-target", Values: []uint64{0, 1}},
	// A server gets a new address when it is added or promoted.
	{Name: "new-addresses", Values: []uint64{0, 1}},
	// In the runs with file-errors, a write that has stored nothing returns its error to the library.
	{Name: "store-errors", Values: []uint64{0, 1}},
	// In those runs, the stores may also fail to read a vote, or what a leader wants to send.
	{Name: "read-errors", Values: []uint64{0, 1}},
	// In those runs, creating or writing a snapshot may fail.
	{Name: "snapshot-errors", Values: []uint64{0, 1}},
	// The application receives from NotifyCh, for which the library waits.
	{Name: "notify-ch", Values: []uint64{0, 1}},
	// With each snapshot, the operator also calls ReloadConfig, Stats, and BootstrapCluster, which must fail.
	{Name: "operator-calls", Values: []uint64{0, 1}},
	// One snapshot stream in eight ends early and without an error, as when its connection is closed.
	{Name: "short-snapshots", Values: []uint64{0, 1}},
}

const (
	restoreAll                    = 1000000
	batchingFSM, configurationFSM = 1, 2
)

func (n *node) isOn(option string) bool { return !omittedOptions[option] && n.host.Option(option) != 0 }

func (n *node) duration(option string) time.Duration {
	return time.Duration(n.host.Option(option)) * time.Millisecond
}

func (n *node) configure() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID, _ = name(n.config.ID)
	c.HeartbeatTimeout, c.LeaderLeaseTimeout = timeout, timeout
	c.ElectionTimeout, c.CommitTimeout = n.duration("election-timeout-ms"), n.duration("commit-timeout-ms")
	c.SnapshotInterval, c.SnapshotThreshold = n.duration("snapshot-interval-ms"), uint64(n.config.CompactAfter)
	c.MaxAppendEntries = cmp.Or(int(n.host.Option("max-append-entries")), n.config.BatchMax)
	c.TrailingLogs = cmp.Or(n.host.Option("trailing-logs"), uint64(n.config.Window/4))
	c.ShutdownOnRemove = n.isOn("shutdown-on-remove")
	if c.Logger = hclog.NewNullLogger(); n.config.IsTracing {
		c.Logger = hclog.New(&hclog.LoggerOptions{Output: n.host.Logger().Writer(), DisableTime: true})
	}
	setFlag(c, "PreVoteDisabled", !n.config.PreVote)
	setFlag(c, "BatchApplyCh", n.isOn("batch-apply-ch"))
	n.restoresItself = setFlag(c, "NoSnapshotRestoreOnStart", n.isOn("no-snapshot-restore-on-start"))
	if setFlag(c, "RestoreCommittedLogs", n.isOn("restore-committed-logs")) {
		n.restores = n.host.Option("restore-committed-logs")
	}
	n.isMonotonic, n.retained = n.isOn("monotonic-log-store"), int(n.host.Option("retained-snapshots"))
	n.verifiesReads, n.returnsErrors = n.isOn("verify-leader"), n.isOn("store-errors")
	n.failsReads, n.failsSnapshots = n.isOn("read-errors"), n.isOn("snapshot-errors")
	if n.isOn("notify-ch") {
		changes := make(chan bool)
		c.NotifyCh = changes
		go func() {
			for isLeader := range changes {
				n.host.Logf("NotifyCh: %t", isLeader)
			}
		}()
	}
	if limit := n.duration("apply-delay-ms"); limit > 0 {
		n.applyDelay = time.Duration(1 + n.host.Rand().Int63n(int64(limit))) // Some nodes lag behind others.
	}
	return c
}

// setFlag sets a field that older releases lack, and reports whether it is on.
func setFlag(c *raft.Config, name string, isOn bool) bool {
	field := reflect.ValueOf(c).Elem().FieldByName(name)
	if field.IsValid() {
		field.SetBool(isOn)
	}
	return field.IsValid() && isOn
}

func (n *node) cached(logs raft.LogStore) raft.LogStore {
	if size := int(n.host.Option("log-cache")); size > 0 && n.restores == 0 { // The cache tracks no commit index.
		return raftsim.Get(raft.NewLogCache(size, logs))
	}
	return logs
}

func (n *node) stateMachine() raft.FSM {
	switch n.host.Option("fsm") {
	case batchingFSM:
		return batching{n}
	case configurationFSM:
		return configurationStore{n}
	}
	return n
}
