// Buildnode compiles a node that uses package raftsim/goroutines into a shared library.
//
//	go run raftsim/cmd/buildnode [-o FILE] [PACKAGE] [-- FLAGS OF go build]
//
// Such a node needs changes to the Go runtime and the standard library. Buildnode generates them from the
// sources of a Go toolchain, as an overlay for go build, and changes no file of that toolchain. If it does
// not support the installed Go, it selects one that it does through GOTOOLCHAIN.
//
// With the single argument -toolchain, it builds nothing, and prints the value of GOTOOLCHAIN with which
// other go commands use a supported Go.
//
// It exits with 1 if the build fails, with 2 for invalid arguments, and with 3 if no supported Go is available.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const usage = "usage: go run raftsim/cmd/buildnode [-o FILE] [PACKAGE] [-- FLAGS OF go build]"

const (
	exitFailed      = 1
	exitUsage       = 2
	exitUnsupported = 3
)

func say(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "raftsim/cmd/buildnode: "+format+"\n", args...)
}

func exit(code int, format string, args ...any) {
	say(format, args...)
	os.Exit(code)
}

func main() {
	if len(os.Args) == 2 && os.Args[1] == "-toolchain" {
		tools, _ := selectToolchain()
		fmt.Println(tools.GOTOOLCHAIN)
		return
	}
	output, pkg, flags := parse(os.Args[1:])
	tools, files := selectToolchain()
	cache, err := os.UserCacheDir()
	if err != nil {
		exit(exitFailed, "cannot find a cache directory: %v", err)
	}
	cache = filepath.Join(cache, "raftsim", "go-overlay")
	if err := tools.leaveModuleCache(cache); err != nil {
		exit(exitFailed, "cannot link to the Go toolchain: %v", err)
	}
	index, err := files.store(tools.source(), cache)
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
