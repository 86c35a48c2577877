package main

import (
	"bytes"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"raftsimlab/profile"
)

// solution is a student's Raft package.
type solution struct {
	directory string // Absolute.
	root      string // The directory of the module, or the one that GOPATH calls src.
	module    string
	goVersion string // Of the module's go.mod. It decides the meaning of loop variables.
	edition   string
	rules     profile.Rules
	isModular bool // From 2025: the persister and ApplyMsg have packages of their own.
}

// unnamedModule holds the copy of a solution whose imports name no module, as until 2020.
const unnamedModule = "lab"

var (
	makeFunction    = regexp.MustCompile(`(?m)^func Make\(`)
	goDirective     = regexp.MustCompile(`(?m)^go\s+(\d\S*)`)
	moduleDirective = regexp.MustCompile(`(?m)^module\s+"?([^"\s]+)"?`)
)

// findSolution accepts the Raft package, the course's directory src, and the directory above that.
func findSolution(given string) (*solution, error) {
	given, err := realPath(given)
	if err != nil {
		return nil, err
	}
	for _, below := range []string{".", "raft1", "src/raft1", "raft", "src/raft"} {
		directory, err := realPath(filepath.Join(given, below))
		if err == nil && makeFunction.Match(readSources(directory)) {
			return examine(directory)
		}
	}
	return nil, fmt.Errorf("found no solution in %s: no Go file declares the function Make, there or in raft1, raft, src/raft1 or src/raft", given)
}

func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// readSources returns the text of a package's Go files, for searching. A file that cannot be read is
// reported when it is copied.
func readSources(directory string) (text []byte) {
	entries, _ := os.ReadDir(directory)
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), ".go") {
			text = append(append(text, readOptional(directory, entry.Name())...), '\n')
		}
	}
	return text
}

func readOptional(path ...string) []byte {
	data, _ := os.ReadFile(filepath.Join(path...))
	return data
}

func contains(text []byte, part string) bool { return bytes.Contains(text, []byte(part)) }

func examine(directory string) (*solution, error) {
	labrpc := findImport(directory, "labrpc")
	if labrpc == "" {
		return nil, fmt.Errorf("%s: this is not a solution of the lab, because it does not import labrpc", directory)
	}
	s := &solution{directory: directory, isModular: findImport(directory, "tester1") != ""}
	s.findModule(labrpc)
	s.detectEdition(readSources(directory))
	return s, nil
}

// findImport returns the path by which a package imports one of this name, or "".
func findImport(directory, name string) string {
	entries, _ := os.ReadDir(directory)
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".go") {
			continue
		}
		// A syntax error is reported when the file is copied.
		file, _ := parser.ParseFile(token.NewFileSet(), "", readOptional(directory, entry.Name()), parser.ImportsOnly)
		for _, spec := range file.Imports {
			if imported, _ := strconv.Unquote(spec.Path.Value); path.Base(imported) == name {
				return imported
			}
		}
	}
	return ""
}

// findModule uses the nearest go.mod whose module contains the import path of labrpc. Otherwise labrpc is a
// sibling of the Raft package, and the rest of its path names their parent.
func (s *solution) findModule(labrpc string) {
	s.root, s.module, s.goVersion = filepath.Dir(s.directory), path.Dir(labrpc), "1.21" // Go assumes that version in GOPATH.
	if strings.HasPrefix(s.module, ".") {
		s.module = unnamedModule
	}
	if s.isModular {
		s.goVersion = "1.22"
	}
	for directory := s.directory; directory != filepath.Dir(directory); directory = filepath.Dir(directory) {
		manifest := readOptional(directory, "go.mod")
		module := moduleDirective.FindSubmatch(manifest)
		isOwn := module != nil && strings.HasPrefix(labrpc, string(module[1])+"/")
		if match := goDirective.FindSubmatch(manifest); match != nil && (isOwn || directory == s.root) {
			s.goVersion = string(match[1])
		}
		if isOwn {
			s.root, s.module = directory, string(module[1])
			return
		}
	}
}

// detectEdition relies on the course's files. Without them, two editions remain, and the rules of the
// more lenient tester apply.
func (s *solution) detectEdition(text []byte) {
	persister, harness := readOptional(s.directory, "../tester1/persister.go"), readOptional(s.directory, "config.go")
	hasHarness := contains(harness, ") applierSnap(")
	hasOldPersister := (contains(text, "SaveRaftState(") || contains(text, "SaveStateAndSnapshot(")) &&
		!contains(text, "Persister) Save(") && !contains(text, ".Save(")
	// The tester has no snapshots. If it is missing, ApplyMsg or the imports show that.
	isBefore2021 := !hasHarness && (contains(harness, ") start1(") || s.module == unnamedModule ||
		!contains(text, "SnapshotValid") && !contains(text, "ersister.Save("))
	rulesOf2020 := profile.Rules{IgnoresOldCommands: true, IsBeforeSnapshots: true}
	rulesOf2021 := profile.Rules{AsksToInstall: true, IgnoresOldCommands: true, AllowsWrappedSnapshots: true}
	switch {
	case s.isModular && contains(persister, ") Checkpoint("):
		s.edition = "2026"
	case s.isModular && contains(persister, ") Copy("):
		s.edition = "2025"
	case s.isModular:
		s.edition = "2025 or 2026"
	case isBefore2021 && contains(text, "UseSnapshot") && !contains(text, "CommandValid"):
		s.edition, s.rules = "2016 or 2017", rulesOf2020
	case isBefore2021:
		s.edition, s.rules = "2018 to 2020", rulesOf2020
	case contains(text, "func TestInitialElection3A("):
		s.edition = "2024"
	case contains(harness, ".CondInstallSnapshot(") && contains(harness, ") ingestSnap("):
		s.edition, s.rules = "2022", profile.Rules{AsksToInstall: true}
	case contains(harness, ".CondInstallSnapshot("):
		s.edition, s.rules = "2021", rulesOf2021
	case hasOldPersister && !hasHarness:
		s.edition, s.rules = "2021 or 2022", rulesOf2021
	case contains(text, "func TestInitialElection2A("):
		s.edition = "2023"
	default:
		s.edition = "2023 or 2024"
	}
}

// importPath returns the path of a package in the copy of the module.
func (s *solution) importPath(directory string) string {
	return path.Join(s.module, strings.TrimPrefix(directory, s.root))
}
