// Package raftapi declares the interface of a solution from 2025 on. It is used only if the solution
// comes without its own copy, which students may extend.
package raftapi

// Raft is what a service needs of a solution.
type Raft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// ApplyMsg carries either a committed command or a snapshot to the service.
type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	Command                                   any
	Snapshot                                  []byte
	CommandIndex, SnapshotTerm, SnapshotIndex int
}
