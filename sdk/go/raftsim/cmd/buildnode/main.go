// Buildnode compiles a node that uses package raftsim/goroutines into a shared library.
//
//	go run raftsim/cmd/buildnode [-o FILE] [PACKAGE] [-- FLAGS OF go build]
//
// Such a node needs changes to the Go runtime and the standard library. Buildnode generates them from the
// installed Go, as an overlay for go build, and changes no file of the installation. It exits with 1
// if the build fails, with 2 for invalid arguments, and with 3 if it does not support this Go.
package main

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

const usage = "usage: go run raftsim/cmd/buildnode [-o FILE] [PACKAGE] [-- FLAGS OF go build]"

const (
	exitFailed      = 1
	exitUsage       = 2
	exitUnsupported = 3
)

func exit(code int, format string, args ...any) {
	fmt.Fprintf(os.Stderr, "raftsim/cmd/buildnode: "+format+"\n", args...)
	os.Exit(code)
}

func main() {
	output, pkg, flags := parse(os.Args[1:])
	tools := inspect()
	cache, err := os.UserCacheDir()
	if err != nil {
		exit(exitFailed, "cannot find a cache directory: %v", err)
	}
	cache = filepath.Join(cache, "raftsim", "go-overlay")
	if err := tools.leaveModuleCache(cache); err != nil {
		exit(exitFailed, "cannot link to the Go toolchain: %v", err)
	}
	source := filepath.Join(tools.GOROOT, "src")
	files, err := generate(source, tools.release())
	if err != nil {
		exit(exitUnsupported, "cannot adapt %s: %v", tools.GOVERSION, err)
	}
	index, err := files.store(source, cache)
	if err != nil {
		exit(exitFailed, "cannot write the overlay: %v", err)
	}
	// With -trimpath, backtraces are the same on all machines, and Go's cache serves all directories.
	arguments := []string{"build", "-buildmode=c-shared", "-trimpath", "-overlay", index, "-o", output}
	arguments = append(arguments, withTag(flags, tools.GOFLAGS)...)
	command := exec.Command(filepath.Join(tools.GOROOT, "bin", "go"), append(arguments, pkg)...)
	command.Env = append(os.Environ(), "GOROOT="+tools.GOROOT, "GOTOOLCHAIN=local", "CGO_ENABLED=1")
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	if err := command.Run(); errors.As(err, new(*exec.ExitError)) {
		os.Exit(exitFailed)
	} else if err != nil {
		exit(exitFailed, "cannot run go build: %v", err)
	}
}

func parse(arguments []string) (output, pkg string, flags []string) {
	output = "libnode.so"
	for i := 0; i < len(arguments); i++ {
		switch argument := arguments[i]; {
		case argument == "--":
			flags, i = arguments[i+1:], len(arguments)
		case argument == "-h" || argument == "--help":
			fmt.Println(usage)
			os.Exit(0)
		case argument == "-o" && i+1 < len(arguments):
			i++
			output = arguments[i]
		case pkg == "" && !strings.HasPrefix(argument, "-"):
			pkg = argument
		default:
			exit(exitUsage, "unexpected argument %q; %s", argument, usage)
		}
	}
	if pkg == "" {
		pkg = "."
	}
	return output, pkg, flags
}

// withTag adds the build tag of package internal/scheduler to the user's tags, because only the last
// -tags counts.
func withTag(flags []string, goflags string) []string {
	tags := ""
	all := append(strings.Fields(goflags), flags...)
	for i, flag := range all {
		name, value, hasValue := strings.Cut(flag, "=")
		if name != "-tags" && name != "--tags" {
			continue
		}
		if tags = value; !hasValue && i+1 < len(all) {
			tags = all[i+1]
		}
	}
	list := append(strings.Fields(strings.ReplaceAll(tags, ",", " ")), "raftsim_overlay")
	return append(flags, "-tags="+strings.Join(list, ","))
}

// toolchain holds variables of go env.
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE, GOFLAGS string }

func inspect() (t toolchain) {
	command := exec.Command("go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS")
	command.Stderr = os.Stderr
	text, err := command.Output()
	if err == nil {
		err = json.Unmarshal(text, &t)
	}
	if err != nil {
		exit(exitFailed, "cannot run go env: %v", err)
	}
	if _, isSupported := versions[t.release()]; !isSupported {
		var names []string
		for name := range versions {
			names = append(names, strings.TrimPrefix(name, "go"))
		}
		sort.Strings(names)
		exit(exitUnsupported, "a node with goroutines needs Go %s, but this is %s", strings.Join(names, " or "), t.GOVERSION)
	}
	return t
}

// release turns "go1.26.3" into "go1.26".
func (t toolchain) release() string {
	return regexp.MustCompile(`^go[0-9]+\.[0-9]+`).FindString(t.GOVERSION)
}

// leaveModuleCache gives a downloaded toolchain another path, because go build accepts no overlay for
// files in the module cache.
func (t *toolchain) leaveModuleCache(cache string) error {
	if t.GOMODCACHE == "" || !strings.HasPrefix(t.GOROOT, filepath.Clean(t.GOMODCACHE)+"/") {
		return nil
	}
	if err := os.MkdirAll(cache, 0o777); err != nil {
		return err
	}
	link := filepath.Join(cache, fmt.Sprintf("goroot-%.8x", sha256.Sum256([]byte(t.GOROOT))))
	if err := os.Symlink(t.GOROOT, link); err != nil && !errors.Is(err, os.ErrExist) {
		return err
	}
	t.GOROOT = link
	return nil
}
