package driver

import (
	"slices"
	"testing"

	"raftsimlab/course/tester"
	"raftsimlab/profile"
)

func TestAWrappedSnapshotIsFoundOnlyIfItIsWhole(t *testing.T) {
	rules := profile.Rules{AllowsWrappedSnapshots: true}
	snapshot := encodeSnapshot(rules, 7, []byte("state"))
	index, state, ok := decodeSnapshot(rules, slices.Concat([]byte("header"), snapshot, []byte("trailer")))
	if !ok || index != 7 || string(state) != "state" {
		t.Errorf("index %d, state %q, %v", index, state, ok)
	}
	for _, part := range [][]byte{snapshot[1:], snapshot[:len(snapshot)-1]} {
		if _, _, ok := decodeSnapshot(rules, part); ok {
			t.Errorf("%q is accepted", part)
		}
	}
}

func TestSaveRaftStateKeepsTheSnapshot(t *testing.T) {
	var stored string
	persister := tester.NewPersister(profile.Rules{}, nil, nil, func(state, snapshot []byte) { stored = string(state) + string(snapshot) })
	persister.SaveStateAndSnapshot([]byte("a"), []byte("b"))
	if persister.SaveRaftState([]byte("c")); stored != "cb" {
		t.Errorf("stored %q", stored)
	}
}
