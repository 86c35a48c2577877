package main

import (
	"errors"
	"fmt"
	"strings"
	_ "unsafe" // For go:linkname.

	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/internal/rsm"
	"github.com/lni/dragonboat/v4/internal/settings"
	"github.com/lni/dragonboat/v4/logger"
	"raftsim"
	"raftsim/goroutines"
)

// commandMax lets a record of the log store span three sectors.
const commandMax = 1024

// The first value of each option is the default.
var options = []raftsim.Option{
	{Name: "compaction-overhead", Values: []uint64{0, 5, 1, 5000}},
	{Name: "ordered-config-change", Values: []uint64{0, 1}},
	{Name: "max-in-mem-log-size", Values: []uint64{0, 65536, 8192}},
	{Name: "entry-compression", Values: []uint64{0, 1}},
	{Name: "snapshot-compression", Values: []uint64{0, 1}},
	{Name: "notify-commit", Values: []uint64{0, 1}},
	{Name: "max-send-queue-size", Values: []uint64{0, 2048}},
	{Name: "max-receive-queue-size", Values: []uint64{0, 2048}},
	{Name: "max-apply-entry-size", Values: []uint64{64 << 20, 512, 1}},
	{Name: "max-sessions", Values: []uint64{4096, 8}},
	// The state machine is an IConcurrentStateMachine instead of an IStateMachine.
	{Name: "concurrent-machine", Values: []uint64{0, 1}},
	// The state machine takes this long for one command in eight.
	{Name: "apply-delay-ms", Values: []uint64{0, 20, 300}},
	// Before a restart, the adapter syncs Tan's logs, all files or nothing. The library has no such setting.
	{Name: "sync-at-start", Values: []uint64{syncLogs, syncAll, syncNothing}},
}

func (n *node) nodeHostConfig() config.NodeHostConfig {
	// Tan reads only the size of its buffers, and replaces one that is too small.
	logDB := config.LogDBConfig{Shards: 1, KVWriteBufferSize: 2048}
	return config.NodeHostConfig{
		NodeHostDir:         n.address.directory(),
		RaftAddress:         string(n.address),
		RTTMillisecond:      uint64(tick.Milliseconds()),
		NotifyCommit:        n.host.Option("notify-commit") != 0,
		MaxSendQueueSize:    n.host.Option("max-send-queue-size"),
		MaxReceiveQueueSize: n.host.Option("max-receive-queue-size"),
		Expert: config.ExpertConfig{
			FS: fileSystem{n.host.FS(), n}, LogDB: logDB, LogDBFactory: storeFactory{&n.store}, TransportFactory: transport{n},
			// One replica uses only one worker of each kind.
			Engine: config.EngineConfig{ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 1, CloseShards: 1},
		},
	}
}

func (n *node) replicaConfig() config.Config {
	return config.Config{
		ShardID: shard, ReplicaID: n.config.ID, IsNonVoting: n.address.kind() == nonVoting,
		ElectionRTT: electionTicks, HeartbeatRTT: heartbeatTicks, CheckQuorum: n.config.CheckQuorum, PreVote: n.config.PreVote,
		SnapshotEntries:         uint64(n.config.CompactAfter),
		CompactionOverhead:      n.host.Option("compaction-overhead"),
		OrderedConfigChange:     n.host.Option("ordered-config-change") != 0,
		MaxInMemLogSize:         n.host.Option("max-in-mem-log-size"),
		EntryCompressionType:    config.CompressionType(n.host.Option("entry-compression")),
		SnapshotCompressionType: config.CompressionType(n.host.Option("snapshot-compression")),
	}
}

// The library reads these settings from JSON files in the real working directory, once for a process.
// They must differ between runs, so the adapter sets the variables that receive them.
var (
	//go:linkname maxEntrySize github.com/lni/dragonboat/v4/internal/raft.maxEntrySize
	maxEntrySize uint64
	//go:linkname maxApplyEntrySize github.com/lni/dragonboat/v4/internal/raft.maxEntriesToApplySize
	maxApplyEntrySize uint64
	//go:linkname receiveQueueLength github.com/lni/dragonboat/v4.receiveQueueLen
	receiveQueueLength uint64
	//go:linkname sendQueueLength github.com/lni/dragonboat/v4/internal/transport.sendQueueLen
	sendQueueLength uint64
	//go:linkname proposalQueueLength github.com/lni/dragonboat/v4.incomingProposalsMaxLen
	proposalQueueLength uint64
	//go:linkname readQueueLength github.com/lni/dragonboat/v4.incomingReadIndexMaxLen
	readQueueLength uint64
	//go:linkname proposalShards github.com/lni/dragonboat/v4.pendingProposalShards
	proposalShards uint64
	//go:linkname taskBatchSize github.com/lni/dragonboat/v4.taskBatchSize
	taskBatchSize uint64
)

// The library splits a snapshot into chunks of 2 MiB, which no packet could hold. It has no setting for that.
//
//go:linkname snapshotChunkSize github.com/lni/dragonboat/v4/internal/transport.snapshotChunkSize
var snapshotChunkSize uint64

// setLimits gives the same values to all nodes of a run.
func (n *node) setLimits() {
	maxEntrySize = uint64(n.config.BatchMax) * (settings.EntryNonCmdFieldsSize + 64) // For commands of 64 bytes.
	maxApplyEntrySize = n.host.Option("max-apply-entry-size")
	rsm.LRUMaxSessionCount = n.host.Option("max-sessions")
	// The first chunk must hold the header of the file, and a packet a whole chunk.
	snapshotChunkSize = min(max(uint64(n.config.ChunkMax), 2*settings.SnapshotHeaderSize), raftsim.BytesMax/2)
	// With the defaults, each start and each probe would clear several megabytes.
	receiveQueueLength, sendQueueLength, proposalQueueLength, readQueueLength = 128, 64, 128, 128
	proposalShards, taskBatchSize = 1, 8
}

// traceLogger writes the library's log to the trace.
type traceLogger struct{}

func (traceLogger) SetLevel(logger.LogLevel)              {}
func (traceLogger) Debugf(string, ...any)                 {}
func (l traceLogger) Infof(format string, args ...any)    { l.Errorf(format, args...) }
func (l traceLogger) Warningf(format string, args ...any) { l.Errorf(format, args...) }

func (traceLogger) Errorf(format string, args ...any) {
	if host := goroutines.Current(); host != nil {
		host.Logf(format, args...)
	}
}

// Panicf panics with an error, because NewNodeHost discards any other value. The stack that may follow
// the first line goes only to the trace, so that signatures do not depend on the library's version.
func (l traceLogger) Panicf(format string, args ...any) {
	l.Errorf(format, args...)
	line, _, _ := strings.Cut(fmt.Sprintf(format, args...), "\n")
	panic(errors.New(line))
}
