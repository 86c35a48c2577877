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
)

// copier copies the Raft package, and the packages of its module that it imports.
type copier struct {
	*solution
	target          string
	done            map[string]bool
	hasDependencies bool // It imports packages of other modules.
}

func (c *copier) copyPackage(source string) error {
	if c.done[source] {
		return nil
	}
	c.done[source] = true
	relative, err := filepath.Rel(c.root, source)
	if err != nil || !filepath.IsLocal(relative) {
		return fmt.Errorf("cannot use the package in %s, because it is outside %s", source, c.root)
	}
	entries, err := os.ReadDir(source)
	if err != nil {
		return fmt.Errorf("cannot read the package %s: %w", c.importPath(source), err)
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

// copyFile changes only imports and reads of the persister's fields. Its line directive makes errors and backtraces name the original.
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
		other := c.replacement(path)
		if directory := c.ownPackage(path, filepath.Dir(source)); other == "" && directory != "" {
			if err := c.copyPackage(directory); err != nil {
				return err
			}
			other = c.importPath(directory)
		}
		if other != "" {
			start := files.Position(spec.Path.Pos()).Offset
			text = slices.Replace(text, start, start+len(spec.Path.Value), []byte(strconv.Quote(other))...)
		} else if first, _, _ := strings.Cut(path, "/"); strings.Contains(first, ".") {
			c.hasDependencies = true
		}
	}
	if c.rules.IsBeforeSnapshots {
		text = readThroughMethods(text)
	}
	if filepath.Dir(source) == c.directory && !c.isModular && makeFunction.Match(text) {
		alias := fmt.Sprintf("package %s\n\nimport \"raftsimlab/course/tester\"\n\ntype Persister = tester.Persister\n", file.Name)
		if err := writeFile(filepath.Join(filepath.Dir(target), "persister.go"), alias); err != nil {
			return err
		}
	}
	return writeFile(target, fmt.Sprintf("//line %s:1:1\n%s", source, text))
}

// privateField also matches an assignment, which has no equivalent and is left for the compiler to report.
var privateField = regexp.MustCompile(`[pP]ersister\.(raftstate|snapshot)\b(\s*=[^=])?`)

// readThroughMethods replaces reads of the persister's private fields. Code for the key-value lab often has
// them, and must compile although it never runs.
func readThroughMethods(text []byte) []byte {
	return privateField.ReplaceAllFunc(text, func(use []byte) []byte {
		if bytes.Contains(use, []byte("=")) {
			return use
		}
		return []byte(strings.NewReplacer("raftstate", "ReadRaftState()", "snapshot", "ReadSnapshot()").Replace(string(use)))
	})
}

// ownPackage returns the directory of a package of the solution, or "" for a library. Until 2020, an import
// is relative to the importing package or to GOPATH.
func (s *solution) ownPackage(path, importer string) string {
	if build.IsLocalImport(path) {
		return filepath.Join(importer, path)
	}
	if relative, ok := strings.CutPrefix(path, s.module+"/"); ok {
		return filepath.Join(s.root, relative)
	}
	if directory := filepath.Join(s.root, path); s.module == unnamedModule && len(readSources(directory)) > 0 {
		return directory
	}
	return ""
}

// copyTo creates the module in a directory. It keeps the course's go.mod only if that is needed, because
// Go would otherwise download the libraries of the course's tests.
func (s *solution) copyTo(target string) error {
	c := &copier{solution: s, target: target, done: map[string]bool{}}
	if err := c.copyPackage(s.directory); err != nil {
		return err
	}
	manifest := fmt.Sprintf("module %s\n\ngo %s\n", s.module, s.goVersion)
	if own := readOptional(s.root, "go.mod"); c.hasDependencies && own != nil {
		manifest = string(moduleDirective.ReplaceAllLiteral(own, []byte("module "+s.module)))
	}
	return writeFile(filepath.Join(target, "go.mod"), manifest)
}

func writeFile(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o666)
}
