package main

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftsimlab/profile"
)

// examined creates these files below src, and examines src/raft.
func examined(t *testing.T, files map[string]string) (*solution, error) {
	src := t.TempDir()
	for name, text := range files {
		if err := writeFile(filepath.Join(src, name), text); err != nil {
			t.Fatal(err)
		}
	}
	return examine(filepath.Join(src, "raft"))
}

func TestEditionsUntil2024AreDetected(t *testing.T) {
	const (
		current  = `"6.824/labrpc" SnapshotValid `
		old      = current + "rf.persister.SaveRaftState("
		asking   = ") applierSnap( rf.CondInstallSnapshot("
		oldTests = "func TestInitialElection2A("
	)
	lenient := profile.Rules{AsksToInstall: true, IgnoresOldCommands: true, AllowsWrappedSnapshots: true}
	for _, c := range []struct {
		solution, harness, tests, edition string
		rules                             profile.Rules
	}{
		{old, asking, oldTests, "2021", lenient},
		{old, asking + ") ingestSnap(", oldTests, "2022", profile.Rules{AsksToInstall: true}},
		{old, "", "", "2021 or 2022", lenient},
		{old, ") applierSnap(", oldTests, "2023", profile.Rules{}},
		{old, "", "func TestInitialElection3A(", "2024", profile.Rules{}},
		{old + "rf.persister.Save( ) CondInstallSnapshot(", "", "", "2023 or 2024", profile.Rules{}},
	} {
		s, err := examined(t, map[string]string{"raft/raft.go": c.solution, "raft/config.go": c.harness, "raft/test_test.go": c.tests})
		if err != nil || s.edition != c.edition || s.rules != c.rules {
			t.Errorf("%s: %+v, %v", c.edition, s, err)
		}
	}
	for _, text := range []string{`"../labrpc" SnapshotValid`, `"6.824/labrpc" rf.persister.SaveRaftState(`} {
		if _, err := examined(t, map[string]string{"raft/raft.go": text}); err == nil || !strings.Contains(err.Error(), "2020 or earlier") {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestOnlyTheFilesThatAnErrorNeedsAreNamed(t *testing.T) {
	s, err := examined(t, map[string]string{
		"raft/raft.go":      `package raft; import "6.5840/labrpc"; func own() {}`,
		"raft/config.go":    "package raft; type config struct{ mu int }; func (*config) applier() { var local int }",
		"raft/persister.go": "package raft; type Persister struct{ state, saved []byte }; func (*Persister) Save([]byte) {}",
		"raft/test_test.go": "package raft; const Timeout = 1",
		"labrpc/labrpc.go":  "package labrpc; type Extra int",
		"labgob/labgob.go":  "package labgob; func (*LabEncoder) Flush() {}",
		"labgob/broken.go":  "not Go",
	})
	if err != nil {
		t.Fatal(err)
	}
	for message, want := range map[string]string{
		"undefined: config":                                 "raft/config.go declares config,",
		"undefined: Timeout":                                "raft/test_test.go declares Timeout,",
		"undefined: labrpc.Extra":                           "labrpc/labrpc.go declares Extra,",
		"not enough arguments in call to rf.persister.Save": "raft/persister.go declares Save,",
		"p.state undefined (type *Persister has no field or method state)":         "raft/persister.go declares Persister.state,",
		"p.saved undefined (cannot refer to unexported field saved)":               "raft/persister.go declares Persister.saved,",
		"e.Flush undefined (type *labgob.LabEncoder has no field or method Flush)": "labgob/labgob.go declares LabEncoder.Flush,",
		"rf.mu undefined (type *Raft has no field or method mu)":                   "",
		"undefined: applier\nundefined: local\nundefined: own":                     "",
	} {
		notes := s.explain(message)
		if len(notes) != min(len(want), 1) || slices.ContainsFunc(notes, func(note string) bool { return !strings.Contains(note, want) }) {
			t.Errorf("%s: %q", message, notes)
		}
	}
}

func TestAnEditedPersisterIsNamed(t *testing.T) {
	for body, isEdited := range map[string]bool{
		"p.lock(); p.a = a; p.b = b":       false,
		"p.a, p.b = a, b":                  false,
		"p.a = a; if b != nil { p.b = b }": true,
		"p.a = a":                          true,
	} {
		s, err := examined(t, map[string]string{
			"raft/raft.go":      `package raft; import "6.5840/labrpc"`,
			"raft/persister.go": "package raft; func (p *Persister) Save(a, b []byte) {" + body + "}",
		})
		if err != nil || strings.Contains(s.persisterWarning(), "raft/persister.go") != isEdited {
			t.Errorf("%s: %v", body, err)
		}
	}
}
