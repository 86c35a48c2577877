package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// isCourseFile is true for the course's tests, their harness and the persister in the Raft package.
func (s *solution) isCourseFile(name string) bool {
	own := []string{"config.go", "persister.go"}
	if s.isModular {
		own = []string{"test.go", "server.go", "proxy.go"}
	}
	return slices.Contains(own, name) || strings.HasSuffix(name, "_test.go")
}

// replacement returns the driver's package for one of the course, or "".
func (s *solution) replacement(path string) string {
	switch name, _ := strings.CutPrefix(path, s.module+"/"); {
	case name == "labrpc", name == "labgob", name == "raftapi" && len(readSources(filepath.Join(s.directory, "../raftapi"))) == 0:
		return "raftsimlab/course/" + name
	case name == "tester1":
		return "raftsimlab/course/tester"
	}
	return ""
}

// unusedFiles returns the paths of the course's files that the build replaces or leaves out.
func (s *solution) unusedFiles() (paths []string) {
	for _, relative := range []string{".", "../tester1", "../labrpc", "../labgob"} {
		entries, _ := os.ReadDir(filepath.Join(s.directory, relative)) // The solution may come without them.
		for _, entry := range entries {
			name := entry.Name()
			if relative == "." && s.isCourseFile(name) || relative != "." && strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") {
				paths = append(paths, filepath.Join(s.directory, relative, name))
			}
		}
	}
	return paths
}

// blamedName matches what an error of the compiler calls missing or wrongly used. It captures the last part
// of a selector such as rf.persister.Save, or else a type and its missing member.
var blamedName = regexp.MustCompile(`(?:undefined: |in call to |in argument to |variables? but )(?:\w+\.)*(\w+)|` +
	`\(type \*?(?:\S+\.)?(\w+) has no field or method (\w+)`)

// explain returns a sentence for each unused file that declares something which the compiler's errors blame.
func (s *solution) explain(errors string) (notes []string) {
	var blamed []string
	for _, match := range blamedName.FindAllStringSubmatch(errors, -1) {
		if match[1] != "" {
			blamed = append(blamed, match[1])
		} else {
			blamed = append(blamed, match[2]+"."+match[3])
		}
	}
	for _, path := range s.unusedFiles() {
		names := slices.DeleteFunc(declaredNames(path), func(name string) bool { return !slices.Contains(blamed, name) })
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf("%s declares %s, but raftsim replaces or leaves out this file of the course", path, strings.Join(names, ", ")))
		}
	}
	return notes
}

// declaredNames returns the top-level names of a file. A field is listed as TYPE.NAME. So is a method, and an
// exported one also by its name alone, because an error in its arguments does not name the type.
func declaredNames(path string) (names []string) {
	file, _ := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if file == nil {
		return nil
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			if node.Recv.NumFields() == 0 || node.Name.IsExported() {
				names = append(names, node.Name.Name)
			}
			if node.Recv.NumFields() > 0 {
				names = append(names, strings.TrimPrefix(types.ExprString(node.Recv.List[0].Type), "*")+"."+node.Name.Name)
			}
		case *ast.ValueSpec:
			for _, name := range node.Names {
				names = append(names, name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, node.Name.Name)
			if structure, ok := node.Type.(*ast.StructType); ok {
				for _, field := range structure.Fields.List {
					for _, name := range field.Names {
						names = append(names, node.Name.Name+"."+name.Name)
					}
				}
			}
		default:
			return true
		}
		return false
	})
	return slices.Compact(slices.Sorted(slices.Values(names)))
}
