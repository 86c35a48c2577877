package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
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
func (s *solution) replacement(imported string) string {
	switch name := path.Base(imported); {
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

// persisterPath returns the course's file, which may be missing.
func (s *solution) persisterPath() string {
	if s.isModular {
		return filepath.Join(s.directory, "../tester1/persister.go")
	}
	return filepath.Join(s.directory, "persister.go")
}

// persisterWarning detects an edit on which a solution may rely although it builds. In the course's file,
// the methods that save and read have no conditions, and each one that saves assigns all its arguments.
func (s *solution) persisterWarning() string {
	file, _ := parser.ParseFile(token.NewFileSet(), s.persisterPath(), nil, parser.SkipObjectResolution)
	if file == nil {
		return ""
	}
	replaced := []string{"Save", "SaveRaftState", "SaveStateAndSnapshot", "SaveSnapshot", "ReadRaftState", "ReadSnapshot"}
	for _, declaration := range file.Decls {
		method, ok := declaration.(*ast.FuncDecl)
		if !ok || method.Body == nil || !slices.Contains(replaced, method.Name.Name) {
			continue
		}
		isEdited, assignments := false, 0
		for _, statement := range method.Body.List {
			switch statement := statement.(type) {
			case *ast.IfStmt, *ast.SwitchStmt:
				isEdited = true
			case *ast.AssignStmt:
				assignments += len(statement.Lhs)
			}
		}
		if isEdited || assignments < method.Type.Params.NumFields() {
			return fmt.Sprintf("%s in %s differs from the course's, but raftsim replaces this file; a solution that relies on the edit will fail",
				method.Name.Name, s.persisterPath())
		}
	}
	return ""
}

// blamedName matches what an error of the compiler calls missing or wrongly used. It captures the last part
// of a selector such as rf.persister.Save, or else a type and its missing member, or else a private field.
var blamedName = regexp.MustCompile(`(?:undefined: |in call to |in argument to |variables? but )(?:\w+\.)*(\w+)|` +
	`\(type \*?(?:\S+\.)?(\w+) has no field or method (\w+)|cannot refer to unexported field (?:or method )?(\w+)`)

// explain returns a sentence for each unused file that declares something which the compiler's errors blame.
func (s *solution) explain(errors string) (notes []string) {
	var blamed []string
	for _, match := range blamedName.FindAllStringSubmatch(errors, -1) {
		switch {
		case match[1] != "":
			blamed = append(blamed, match[1])
		case match[4] != "":
			// Only the persister was in the solution's package, where its private fields were visible.
			blamed = append(blamed, "Persister."+match[4])
		default:
			blamed = append(blamed, match[2]+"."+match[3])
		}
	}
	for _, path := range s.unusedFiles() {
		names := slices.DeleteFunc(declaredNames(path), func(name string) bool { return !slices.Contains(blamed, name) })
		if len(names) > 0 {
			notes = append(notes, fmt.Sprintf("%s declares %s, but raftsim replaces or leaves out this file of the course", path, strings.Join(names, ", ")))
		}
		if slices.Contains(names, "Persister.raftstate") || slices.Contains(names, "Persister.snapshot") {
			notes = append(notes, "use ReadRaftState and ReadSnapshot instead of the persister's private fields")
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
