package driver

import (
	"reflect"
	"strings"
	"testing"

	"raftsimlab/course/labrpc"
	"raftsimlab/course/tester"
	"raftsimlab/profile"
)

type applyMsgOf2016 struct {
	Index       int
	Command     any
	UseSnapshot bool
}

// applyMsgOf2018 has fields of a student's own, which are named like those of other editions.
type applyMsgOf2018 struct {
	CommandValid, SnapshotValid bool
	Command                     any
	CommandIndex, Index         int
}

func TestOldMessagesAreCommandsOrIgnored(t *testing.T) {
	command := applyMsg{isCommand: true, index: 3, command: 7}
	for message, want := range map[any]applyMsg{
		applyMsgOf2016{Index: 3, Command: 7}:                             command,
		applyMsgOf2016{Index: 3, Command: 7, UseSnapshot: true}:          {},
		applyMsgOf2018{CommandValid: true, CommandIndex: 3, Command: 7}:  command,
		applyMsgOf2018{SnapshotValid: true, CommandIndex: 3, Command: 7}: {},
	} {
		if got := readApplyMsg(reflect.ValueOf(message), profile.Rules{IsBeforeSnapshots: true}); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v: %+v", message, got)
		}
	}
}

func makeOf[Message, Result any]([]*labrpc.ClientEnd, int, *tester.Persister, chan Message) (result Result) {
	return result
}

func TestAChangedInterfaceIsNamed(t *testing.T) {
	for _, c := range []struct {
		makeRaft any
		want     string
	}{
		{makeOf[applyMsgOf2016, raft], ""},
		{makeOf[applyMsgOf2018, *peer], ""},
		{func([]*labrpc.ClientEnd, int, *tester.Persister, chan applyMsgOf2018, ...string) raft { return nil }, ""},
		{func([]*labrpc.ClientEnd, int, *tester.Persister, chan applyMsgOf2018, string) raft { return nil }, "cannot call Make"},
		{func([]*labrpc.ClientEnd, int, *tester.Persister, ...chan applyMsgOf2018) raft { return nil }, "cannot call Make"},
		{func(int) raft { return nil }, "cannot call Make, which is a func(int)"},
		{makeOf[applyMsgOf2016, *int], "lacks Start or GetState"},
		{makeOf[struct{ Command any }, raft], "cannot read ApplyMsg"},
		{makeOf[struct{ Index, Command int }, raft], "cannot read ApplyMsg"},
	} {
		if got := checkInterface(c.makeRaft); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%T: %q", c.makeRaft, got)
		}
	}
}

type (
	snapshotWithResult  struct{}
	snapshotWithTerm    struct{}
	installerWithResult struct{}
	installerWithoutOne struct{}
)

func (snapshotWithResult) Snapshot(int, []byte) error                          { return nil }
func (snapshotWithTerm) Snapshot(int, int, []byte)                             {}
func (installerWithResult) CondInstallSnapshot(int, int, []byte, ...bool) bool { return false }
func (installerWithoutOne) CondInstallSnapshot(int, int, []byte)               {}

func TestASnapshotMethodIsCalledOrRefused(t *testing.T) {
	asks := profile.Rules{AsksToInstall: true}
	for _, c := range []struct {
		solution any
		rules    profile.Rules
		want     string
	}{
		{struct{}{}, asks, ""},
		{snapshotWithResult{}, asks, ""},
		{snapshotWithTerm{}, asks, "cannot call Snapshot, which is a func(int, int, []uint8)"},
		{snapshotWithTerm{}, profile.Rules{IsBeforeSnapshots: true}, ""},
		{installerWithResult{}, asks, ""},
		{installerWithoutOne{}, asks, "cannot call CondInstallSnapshot"},
		{installerWithoutOne{}, profile.Rules{}, ""},
	} {
		p := peer{value: reflect.ValueOf(c.solution)}
		if got := p.checkSnapshotMethods(c.rules); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%T: %q", c.solution, got)
		}
	}
	p := peer{value: reflect.ValueOf(installerWithResult{})}
	if p.takes(applyMsg{isSnapshot: true}, asks, 0) {
		t.Error("the service installs a snapshot that CondInstallSnapshot refuses")
	}
}
