// Package raftsimtest runs raftsim from go test.
package raftsimtest

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

const library = "./libnode.so"

// Run builds the main package in the current directory as libnode.so, replays the directory
// scenarios, and runs a range of seeds such as "1..100". It fails with raftsim's output.
//
// The variable RAFTSIM_SEEDS overrides the seeds, and RAFTSIM names the program if it is not on the
// PATH. The file known.txt, if it exists, lists accepted findings. The options are added to
// "raftsim run".
func Run(t testing.TB, seeds string, options ...string) {
	t.Helper()
	raftsim := variable("RAFTSIM", "raftsim")
	if _, err := exec.LookPath(raftsim); err != nil {
		t.Fatalf("cannot run raftsim: %v; add it to the PATH, or set RAFTSIM", err)
	}
	if usesGoroutines() {
		execute(t, "go", "run", "raftsim/cmd/buildnode", "-o", library, ".")
	} else {
		execute(t, "go", "build", "-buildmode=c-shared", "-o", library, ".")
	}
	defer preventCaching(t)
	if exists("scenarios") {
		execute(t, raftsim, "replay", "--node", library, "scenarios")
	}
	run := []string{"run", "--node", library, "--seeds", variable("RAFTSIM_SEEDS", seeds)}
	if exists("known.txt") {
		run = append(run, "--known", "known.txt")
	}
	execute(t, raftsim, append(run, options...)...)
}

// usesGoroutines ignores errors, because the build then reports them.
func usesGoroutines() bool {
	packages, _ := exec.Command("go", "list", "-deps", ".").Output()
	return strings.Contains(string(packages), "\nraftsim/goroutines\n")
}

// preventCaching keeps go test from reusing this result, which depends on files that only child
// processes read, and on raftsim itself. go test caches no result of a test that has opened a file
// which was modified less than two seconds before the test's end.
func preventCaching(t testing.TB) {
	t.Helper()
	soon := time.Now().Add(time.Minute)
	if err := os.Chtimes(library, soon, soon); err != nil {
		t.Error(err)
	} else if file, err := os.Open(library); err != nil {
		t.Error(err)
	} else if err := file.Close(); err != nil {
		t.Error(err)
	}
}

func execute(t testing.TB, program string, arguments ...string) {
	t.Helper()
	command := program + " " + strings.Join(arguments, " ")
	output, err := exec.Command(program, arguments...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, output)
	}
	t.Logf("%s\n%s", command, output)
}

func variable(name, fallback string) string {
	if value := os.Getenv(name); value != "" {
		return value
	}
	return fallback
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
