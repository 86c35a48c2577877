package main

import (
	"bytes"
	"fmt"
	"go/build"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftsimlab/profile"
)

// solution is a student's Raft package, in the course's module.
type solution struct {
	directory string // Absolute. Its parent is the root of the module.
	module    string
	goVersion string // Of the module's go.mod. It decides the meaning of loop variables and timers.
	edition   string
	rules     profile.Rules
	isModular bool // From 2025: the persister and ApplyMsg have packages of their own.
}

var (
	makeFunction = regexp.MustCompile(`(?m)^func Make\(`)
	labrpcImport = regexp.MustCompile(`"([^"\s]+)/labrpc"`)
	goDirective  = regexp.MustCompile(`(?m)^go\s+(\d\S*)`)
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
	text := readSources(directory)
	match := labrpcImport.FindSubmatch(text)
	if match == nil {
		return nil, fmt.Errorf("%s: this is not a solution of the lab, because it does not import labrpc", directory)
	}
	s := &solution{directory: directory, module: string(match[1]), goVersion: "1.15"}
	s.isModular = contains(text, `"`+s.module+`/tester1"`)
	s.detectEdition(text)
	// Relative imports, and an ApplyMsg without a snapshot, ended with 2020.
	if strings.HasPrefix(s.module, ".") || s.rules.AsksToInstall && !contains(text, "SnapshotValid") {
		return nil, fmt.Errorf("%s: this is the lab of 2020 or earlier; the editions of 2021 to 2026 are supported", directory)
	}
	if match := goDirective.FindSubmatch(readOptional(directory, "../go.mod")); match != nil {
		s.goVersion = string(match[1])
	} else if s.isModular {
		s.goVersion = "1.22"
	}
	return s, nil
}

// detectEdition relies on the course's files. Without them, two editions remain, and the rules of the
// more lenient tester apply.
func (s *solution) detectEdition(text []byte) {
	persister, harness := readOptional(s.directory, "../tester1/persister.go"), readOptional(s.directory, "config.go")
	hasHarness := contains(harness, ") applierSnap(")
	hasOldPersister := (contains(text, "SaveRaftState(") || contains(text, "SaveStateAndSnapshot(")) &&
		!contains(text, "Persister) Save(") && !contains(text, ".Save(")
	rulesOf2021 := profile.Rules{AsksToInstall: true, IgnoresOldCommands: true, AllowsWrappedSnapshots: true}
	switch {
	case s.isModular && contains(persister, ") Checkpoint("):
		s.edition = "2026"
	case s.isModular && contains(persister, ") Copy("):
		s.edition = "2025"
	case s.isModular:
		s.edition = "2025 or 2026"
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

func (s *solution) importPath() string { return s.module + "/" + filepath.Base(s.directory) }

// ---- copying ----

// copier copies the Raft package, and the packages of its module that it imports.
type copier struct {
	*solution
	target          string
	done            map[string]bool
	hasDependencies bool // It imports packages of other modules.
}

func (c *copier) copyPackage(path string) error {
	if c.done[path] {
		return nil
	}
	c.done[path] = true
	relative := strings.TrimPrefix(path, c.module+"/")
	source := filepath.Join(c.directory, "..", relative)
	entries, err := os.ReadDir(source)
	if err != nil {
		return fmt.Errorf("cannot read the package %s: %w", path, err)
	}
	for _, entry := range entries {
		name := entry.Name()
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") || source == c.directory && c.isCourseFile(name) {
			continue
		}
		// A syntax error is left for the compiler to report.
		if isBuilt, err := build.Default.MatchFile(source, name); err == nil && !isBuilt {
			continue
		}
		if err := c.copyFile(filepath.Join(source, name), filepath.Join(c.target, relative, name)); err != nil {
			return err
		}
	}
	return nil
}

// copyFile changes only imports. Its line directive makes errors and backtraces name the original.
func (c *copier) copyFile(source, target string) error {
	text, err := os.ReadFile(source)
	if err != nil {
		return err
	}
	text = bytes.TrimPrefix(text, []byte("\uFEFF"))
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, source, text, parser.ImportsOnly)
	if err != nil {
		return err
	}
	for _, spec := range slices.Backward(file.Imports) {
		path, _ := strconv.Unquote(spec.Path.Value) // The parser has checked it.
		first, _, _ := strings.Cut(path, "/")
		if other := c.replacement(path); other != "" {
			start := files.Position(spec.Path.Pos()).Offset
			text = slices.Replace(text, start, start+len(spec.Path.Value), []byte(strconv.Quote(other))...)
		} else if strings.HasPrefix(path, c.module+"/") {
			if err := c.copyPackage(path); err != nil {
				return err
			}
		} else if strings.Contains(first, ".") {
			c.hasDependencies = true
		}
	}
	if filepath.Dir(source) == c.directory && !c.isModular && makeFunction.Match(text) {
		alias := fmt.Sprintf("package %s\n\nimport \"raftsimlab/course/tester\"\n\ntype Persister = tester.Persister\n", file.Name)
		if err := writeFile(filepath.Join(filepath.Dir(target), "persister.go"), alias); err != nil {
			return err
		}
	}
	return writeFile(target, fmt.Sprintf("//line %s:1:1\n%s", source, text))
}

// copyTo creates the module in a directory. It keeps the course's go.mod only if that is needed, because
// Go would otherwise download the libraries of the course's tests.
func (s *solution) copyTo(target string) error {
	c := &copier{solution: s, target: target, done: map[string]bool{}}
	if err := c.copyPackage(s.importPath()); err != nil {
		return err
	}
	manifest := fmt.Sprintf("module %s\n\ngo %s\n", s.module, s.goVersion)
	if own := readOptional(s.directory, "../go.mod"); c.hasDependencies && own != nil {
		manifest = string(own)
	}
	return writeFile(filepath.Join(target, "go.mod"), manifest)
}

func writeFile(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o666)
}
