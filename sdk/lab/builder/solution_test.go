package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftsimlab/profile"
)

// examined creates these files below src, and examines src/raft.
func examined(t *testing.T, files map[string]string) (*solution, error) {
	src := filepath.Join(t.TempDir(), "src")
	for name, text := range files {
		if err := writeFile(filepath.Join(src, name), text); err != nil {
			t.Fatal(err)
		}
	}
	return examine(filepath.Join(src, "raft"))
}

func TestEditionsUntil2024AreDetected(t *testing.T) {
	const (
		current  = `package raft; import "6.824/labrpc"; SnapshotValid `
		old      = current + "rf.persister.SaveRaftState("
		before   = `package raft; import "cs350/labrpc"; rf.persister.SaveRaftState( `
		asking   = ") applierSnap( rf.CondInstallSnapshot("
		oldTests = "func TestInitialElection2A("
	)
	lenient := profile.Rules{AsksToInstall: true, IgnoresOldCommands: true, AllowsWrappedSnapshots: true}
	oldest := profile.Rules{IgnoresOldCommands: true, IsBeforeSnapshots: true}
	for _, c := range []struct {
		solution, harness, tests, edition string
		rules                             profile.Rules
	}{
		{before + "UseSnapshot", "", "", "2016 or 2017", oldest},
		{before + "UseSnapshot CommandValid", "", "", "2018 to 2020", oldest},
		{old, ") start1(", oldTests, "2018 to 2020", oldest},
		{`package raft; import "../labrpc"; SnapshotValid`, "", "", "2018 to 2020", oldest},
		{old, ") start1(" + asking, oldTests, "2021", lenient},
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
}

func TestEachLayoutBecomesOneModule(t *testing.T) {
	for _, c := range []struct{ prefix, manifestPath, manifest, wantManifest, wantPrefix string }{
		{"", "notes", "", "module lab\n\ngo 1.21\n", "lab/"},
		{"../", "notes", "", "module lab\n\ngo 1.21\n", "lab/"},
		{"../", "go.mod", "module stray\ngo 1.22", "module lab\n\ngo 1.22\n", "lab/"},
		{"src/", "go.mod", "module src\ngo 1.17", "module src\n\ngo 1.17\n", "src/"},
		{"example.com/me/", "notes", "", "module example.com/me\n\ngo 1.21\n", "example.com/me/"},
		{"me/src/", "../go.mod", "module me\ngo 1.23", "module me\n\ngo 1.23\n", "me/src/"},
	} {
		s, err := examined(t, map[string]string{
			"raft/raft.go": fmt.Sprintf("package raft\n// import \"old/labrpc\"\nimport (\"%[1]slabrpc\"; \"%[1]sdebug\"; \"log\")", c.prefix),
			"debug/log.go": fmt.Sprintf(`package debug; import "%slabgob"`, c.prefix),
			"log/peer.txt": "",
			c.manifestPath: c.manifest,
		})
		target := t.TempDir()
		if err != nil || s.copyTo(target) != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		below := strings.TrimPrefix(c.wantPrefix, s.module)
		for name, want := range map[string]string{
			"go.mod":               c.wantManifest,
			below + "raft/raft.go": `("raftsimlab/course/labrpc"; "` + c.wantPrefix + `debug"; "log")`,
			below + "debug/log.go": `"raftsimlab/course/labgob"`,
		} {
			if text := readOptional(target, name); !contains(text, want) {
				t.Errorf("%+v: %s has %q", c, name, text)
			}
		}
	}
	s, err := examined(t, map[string]string{"raft/raft.go": `package raft; import ("../labrpc"; "../../debug")`})
	if err != nil || !strings.Contains(fmt.Sprint(s.copyTo(t.TempDir())), "because it is outside") {
		t.Errorf("a package outside src is accepted: %v", err)
	}
}

func TestOnlyReadsOfPrivateFieldsAreReplaced(t *testing.T) {
	const others = "; rf.persister.snapshot = nil; rf.snapshot; persister.snapshots"
	got := readThroughMethods([]byte("len(rf.persister.raftstate); persister.snapshot == nil" + others))
	if string(got) != "len(rf.persister.ReadRaftState()); persister.ReadSnapshot() == nil"+others {
		t.Error(string(got))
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
