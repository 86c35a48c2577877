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
// scenarios, and runs a range of seeds such as "1..100". It fails with raftsim's output. The seeds
// also run after a scenario has failed, because only their findings are shrunk and have a report.
//
// The variable RAFTSIM_SEEDS overrides the seeds, and RAFTSIM names the program if it is not on the
// PATH. The file known.txt, if it exists, lists accepted findings. The options are added to
// "raftsim run".
func Run(t testing.TB, seeds string, options ...string) {
	t.Helper()
	raftsim := findProgram(t)
	seeds = variable("RAFTSIM_SEEDS", seeds)
	if seeds != "" && strings.Trim(seeds, "0123456789") == "" {
		t.Fatalf("the seeds must be a range: write 1..%[1]s, or %[1]s..%[1]s for that one seed", seeds)
	}
	buildNode(t)
	defer preventCaching(t)
	replay := []string{"replay", "--node", library, "scenarios"}
	run := []string{"run", "--node", library, "--seeds", seeds}
	if exists("known.txt") {
		replay = append(replay, "--known", "known.txt")
		run = append(run, "--known", "known.txt")
	}
	replayed := !exists("scenarios") || execute(t, raftsim, replay...)
	if !execute(t, raftsim, append(run, options...)...) || !replayed {
		t.FailNow()
	}
}

// CheckNode builds the node like Run, and runs the conformance tests of "raftsim check-node" with
// the findings of known.txt, if it exists. It fails with raftsim's output.
func CheckNode(t testing.TB) {
	t.Helper()
	raftsim := findProgram(t)
	buildNode(t)
	defer preventCaching(t)
	check := []string{"check-node", library}
	if exists("known.txt") {
		check = append(check, "--known", "known.txt")
	}
	if !execute(t, raftsim, check...) {
		t.FailNow()
	}
}

func findProgram(t testing.TB) string {
	t.Helper()
	raftsim := variable("RAFTSIM", "raftsim")
	if _, err := exec.LookPath(raftsim); err != nil {
		t.Fatalf("cannot run raftsim: %v; add it to the PATH, or set RAFTSIM", err)
	}
	return raftsim
}

func buildNode(t testing.TB) {
	t.Helper()
	build := []string{"build", "-buildmode=c-shared"}
	if usesGoroutines() {
		build = []string{"run", "raftsim/cmd/buildnode"}
	}
	if !execute(t, "go", append(build, "-o", library, ".")...) {
		t.FailNow()
	}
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

// execute returns false, and marks the test as failed, if the command fails.
func execute(t testing.TB, program string, arguments ...string) bool {
	t.Helper()
	command := program + " " + strings.Join(arguments, " ")
	output, err := exec.Command(program, arguments...).CombinedOutput()
	if err != nil {
		t.Errorf("%s: %v\n%s", command, err, output)
		return false
	}
	t.Logf("%s\n%s", command, output)
	return true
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
