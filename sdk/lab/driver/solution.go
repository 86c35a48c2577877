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
}

var intType, bytesType = reflect.TypeFor[int](), reflect.TypeFor[[]byte]()

// accepts reports whether the course's tests could call the function with arguments of these types. They
// leave out a variadic parameter.
func accepts(function reflect.Type, arguments ...reflect.Type) bool {
	count := function.NumIn()
	if function.IsVariadic() {
		count--
	}
	if count != len(arguments) {
		return false
	}
	for i, argument := range arguments {
		if !argument.AssignableTo(function.In(i)) {
			return false
		}
	}
	return true
}

func invoke(function reflect.Value, arguments ...any) []reflect.Value {
	values := make([]reflect.Value, len(arguments))
	for i, argument := range arguments {
		values[i] = reflect.ValueOf(argument)
	}
	return function.Call(values)
}

// checkInterface returns an error message if the driver cannot call Make or read its ApplyMsg, as happens
// with a course that has changed them.
func checkInterface(makeRaft any) string {
	function := reflect.TypeOf(makeRaft)
	if function.NumIn() < 4 || function.NumOut() != 1 ||
		!accepts(function, reflect.TypeFor[[]*labrpc.ClientEnd](), intType, reflect.TypeFor[*tester.Persister](), function.In(3)) ||
		function.In(3).Kind() != reflect.Chan || function.In(3).Elem().Kind() != reflect.Struct {
		return fmt.Sprintf("cannot call Make, which is a %v: expected the parameters peers, me, persister and applyCh, and one result", function)
	}
	if result := function.Out(0); result.Kind() != reflect.Interface && !result.Implements(reflect.TypeFor[raft]()) {
		return fmt.Sprintf("Make returns %v, which lacks Start or GetState as the lab declares them", result)
	}
	m := reflect.Zero(function.In(3).Elem())
	if _, _, ok := commandIndex(m); !ok || m.FieldByName("Command").Kind() != reflect.Interface {
		return "cannot read ApplyMsg: expected the field Command of type interface{}, and either CommandValid and CommandIndex, or Index"
	}
	return ""
}

// peer is a running instance of the solution. The types of its struct and of ApplyMsg belong to the
// solution, so both are used by reflection.
type peer struct {
	raft
	value   reflect.Value // The pointer to the solution's struct.
	applyCh reflect.Value
}

// newPeer returns a peer that has only its applyCh. As in the course, that is unbuffered.
func newPeer(makeRaft any) *peer {
	return &peer{applyCh: reflect.MakeChan(reflect.ChanOf(reflect.BothDir, reflect.TypeOf(makeRaft).In(3).Elem()), 0)}
}

// callMake starts the solution.
func (p *peer) callMake(makeRaft any, me, count int, persister *tester.Persister, call func(to int, method string, args, reply any) bool) {
	ends := make([]*labrpc.ClientEnd, count)
	for to := range ends {
		ends[to] = labrpc.NewClientEnd(func(method string, args, reply any) bool { return call(to, method, args, reply) })
	}
	result := invoke(reflect.ValueOf(makeRaft), ends, me, persister, p.applyCh.Interface())[0].Interface()
	r, ok := result.(raft)
	if !ok {
		panic(fmt.Sprintf("Make returned %T, which lacks Start or GetState as the lab declares them", result))
	}
	p.raft, p.value = r, reflect.ValueOf(result)
}

// whyNoSnapshots is empty if the service can call Snapshot.
func (p *peer) whyNoSnapshots(rules profile.Rules) string {
	if rules.IsBeforeSnapshots {
		return "snapshots are not part of this edition of the lab"
	}
	if !p.value.MethodByName("Snapshot").IsValid() {
		return "the solution has no method Snapshot(index int, snapshot []byte)"
	}
	return ""
}

// checkSnapshotMethods returns an error message if the solution has a method of part D that the course's
// tests could not call. To treat it as missing would let the solution pass without that part.
func (p *peer) checkSnapshotMethods(rules profile.Rules) string {
	const format = "cannot call %s, which is a %v: expected %s; --part C tests the solution without snapshots"
	if rules.IsBeforeSnapshots {
		return ""
	}
	if m := p.value.MethodByName("Snapshot"); m.IsValid() && !accepts(m.Type(), intType, bytesType) {
		return fmt.Sprintf(format, "Snapshot", m.Type(), "func(index int, snapshot []byte)")
	}
	if m, isCallable := p.installer(rules); m.IsValid() && !isCallable {
		return fmt.Sprintf(format, "CondInstallSnapshot", m.Type(), "func(term, index int, snapshot []byte) bool")
	}
	return ""
}

// callSnapshot ignores any result, as the course's tests do.
func (p *peer) callSnapshot(index int, snapshot []byte) {
	invoke(p.value.MethodByName("Snapshot"), index, snapshot)
}

// installer returns CondInstallSnapshot, or the zero value. Later solutions may still have this method,
// which their tester never calls.
func (p *peer) installer(rules profile.Rules) (method reflect.Value, isCallable bool) {
	if rules.AsksToInstall {
		method = p.value.MethodByName("CondInstallSnapshot")
	}
	if !method.IsValid() {
		return method, false
	}
	t := method.Type()
	return method, accepts(t, intType, intType, bytesType) && t.NumOut() == 1 && t.Out(0).Kind() == reflect.Bool
}

// applyMsg is a message of applyCh. At most one of isCommand and isSnapshot is set.
type applyMsg struct {
	isCommand, isSnapshot bool
	index, term           int
	command               uint64
	snapshot              []byte
}

func readApplyMsg(m reflect.Value, rules profile.Rules) applyMsg {
	if !rules.IsBeforeSnapshots && isTrue(m.FieldByName("SnapshotValid")) {
		return applyMsg{isSnapshot: true, index: int(m.FieldByName("SnapshotIndex").Int()),
			term: int(m.FieldByName("SnapshotTerm").Int()), snapshot: m.FieldByName("Snapshot").Bytes()}
	}
	if index, isCommand, _ := commandIndex(m); isCommand {
		return applyMsg{isCommand: true, index: index, command: commandID(m.FieldByName("Command"))}
	}
	return applyMsg{}
}

// commandIndex reads the fields of 2018 and later, or else the earlier ones. `ok` is false if ApplyMsg has neither.
func commandIndex(m reflect.Value) (index int, isCommand, ok bool) {
	valid := m.FieldByName("CommandValid")
	if index, ok = integer(m.FieldByName("CommandIndex")); ok && valid.IsValid() {
		return index, isTrue(valid), true
	}
	index, ok = integer(m.FieldByName("Index"))
	return index, !isTrue(m.FieldByName("UseSnapshot")), ok
}

func isTrue(field reflect.Value) bool { return field.Kind() == reflect.Bool && field.Bool() }

// takes reports whether the service of an edition acts on the message, after it has applied that index.
func (p *peer) takes(m applyMsg, rules profile.Rules, applied int) bool {
	if m.isCommand {
		return m.index > applied || !rules.IgnoresOldCommands
	}
	if installer, isCallable := p.installer(rules); m.isSnapshot && isCallable {
		return invoke(installer, m.term, m.index, m.snapshot)[0].Bool()
	}
	return m.isSnapshot
}

// commandID returns the command in an interface value. The driver's commands are positive ints, so
// anything else is a no-op of the solution, for which it returns 0.
func commandID(command reflect.Value) uint64 {
	if v := command.Elem(); v.IsValid() && v.Type() == intType && v.Int() > 0 {
		return uint64(v.Int())
	}
	return 0
}
