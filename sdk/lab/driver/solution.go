// Package driver runs a solution of the Raft lab of MIT 6.5840 as a node of raftsim.
//
// A solution is built twice. The first library ([RegisterTrial]) runs three peers through a fixed
// script, and writes a [profile.Profile]: the parts of the lab that work, the timeouts, and the fields that
// hold the vote and the log. The second one ([Register]) is the node, which declares that profile.
package driver

import (
	"fmt"
	"reflect"

	"raftsimlab/course/labrpc"
	"raftsimlab/course/tester"
	"raftsimlab/profile"
)

// raft is the part of a solution's interface that all editions share.
type raft interface {
	Start(command any) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
	Snapshot(index int, snapshot []byte)
}

// peer is a running instance of the solution. The types of its struct and of ApplyMsg belong to the
// solution, so both are used by reflection.
type peer struct {
	raft
	value   reflect.Value // The pointer to the solution's struct.
	applyCh reflect.Value
}

// newPeer calls the solution's Make. As in the course, applyCh is unbuffered.
func newPeer(makeRaft any, me, count int, persister *tester.Persister, call func(to int, method string, args, reply any) bool) *peer {
	ends := make([]*labrpc.ClientEnd, count)
	for to := range ends {
		ends[to] = labrpc.NewClientEnd(func(method string, args, reply any) bool { return call(to, method, args, reply) })
	}
	function := reflect.ValueOf(makeRaft)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, function.Type().In(3).Elem()), 0)
	arguments := []reflect.Value{reflect.ValueOf(ends), reflect.ValueOf(me), reflect.ValueOf(persister), applyCh}
	result := function.Call(arguments)[0].Interface()
	r, ok := result.(raft)
	if !ok {
		panic(fmt.Sprintf("Make returned %T, which lacks Start, GetState or Snapshot as the lab declares them", result))
	}
	return &peer{r, reflect.ValueOf(result), applyCh}
}

// applyMsg is a message of applyCh. At most one of isCommand and isSnapshot is set.
type applyMsg struct {
	isCommand, isSnapshot bool
	index, term           int
	command               uint64
	snapshot              []byte
}

func readApplyMsg(m reflect.Value) applyMsg {
	switch {
	case m.FieldByName("SnapshotValid").Bool():
		return applyMsg{isSnapshot: true, index: int(m.FieldByName("SnapshotIndex").Int()),
			term: int(m.FieldByName("SnapshotTerm").Int()), snapshot: m.FieldByName("Snapshot").Bytes()}
	case m.FieldByName("CommandValid").Bool():
		return applyMsg{isCommand: true, index: int(m.FieldByName("CommandIndex").Int()), command: commandID(m.FieldByName("Command"))}
	}
	return applyMsg{}
}

// takes reports whether the service of an edition acts on the message, after it has applied that index.
func (p *peer) takes(m applyMsg, rules profile.Rules, applied int) bool {
	if m.isCommand {
		return m.index > applied || !rules.IgnoresOldCommands
	}
	// Later solutions may still have this method, which their tester never calls.
	installer, ok := p.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool })
	if m.isSnapshot && ok && rules.AsksToInstall {
		return installer.CondInstallSnapshot(m.term, m.index, m.snapshot)
	}
	return m.isSnapshot
}

// commandID returns the command in an interface value. The driver's commands are positive ints, so
// anything else is a no-op of the solution, for which it returns 0.
func commandID(command reflect.Value) uint64 {
	if v := command.Elem(); v.IsValid() && v.Type() == reflect.TypeFor[int]() && v.Int() > 0 {
		return uint64(v.Int())
	}
	return 0
}
