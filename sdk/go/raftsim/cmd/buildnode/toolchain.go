package main

// This file selects the Go toolchain.

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// A release of Go is its minor version: 27 stands for Go 1.27 and its patches.
type release int

const (
	supported   release = 27
	replacement         = "go1.27.5" // It builds the node if the installed Go is not supported.
)

// findRelease returns the number in the first group of the pattern, or 0.
func findRelease(pattern, text string) release {
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if match == nil {
		return 0
	}
	number, _ := strconv.Atoi(match[1])
	return release(number)
}

// toolchain holds variables of go env.
type toolchain struct{ GOVERSION, GOROOT, GOMODCACHE, GOFLAGS, GOTOOLCHAIN, GOMOD string }

func (t toolchain) release() release { return findRelease(`go1\.([0-9]+)`, t.GOVERSION) }
func (t toolchain) source() string   { return filepath.Join(t.GOROOT, "src") }

// inspect runs go env with these additional variables. It downloads the toolchain that GOTOOLCHAIN names.
func inspect(variables ...string) (t toolchain, err error) {
	command := exec.Command("go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS", "GOTOOLCHAIN", "GOMOD")
	command.Env, command.Stderr = append(os.Environ(), variables...), os.Stderr
	text, err := command.Output()
	if err != nil {
		return t, err
	}
	err = json.Unmarshal(text, &t)
	return t, err
}

// adapt returns the overlay, or the reason why the toolchain is not supported. Even a patch release may move an anchor.
func (t toolchain) adapt() (overlay, error) {
	if t.release() != supported {
		return nil, fmt.Errorf("%s is not the supported release, Go 1.%d", t.GOVERSION, supported)
	}
	files, err := generate(t.source())
	if err != nil {
		return nil, fmt.Errorf("the sources of %s cannot be adapted (%w)", t.GOVERSION, err)
	}
	return files, nil
}

// selectToolchain returns the Go of the current directory if it is supported, and otherwise its replacement.
func selectToolchain() (toolchain, overlay) {
	installed, err := inspect()
	if err != nil {
		exit(exitFailed, "cannot run go env: %v", err)
	}
	files, reason := installed.adapt()
	if reason == nil {
		return installed, files
	}
	install := fmt.Sprintf("unpack https://go.dev/dl/%s.%s-%s.tar.gz and put its go/bin first on the PATH", replacement, runtime.GOOS, runtime.GOARCH)
	manifest, _ := os.ReadFile(installed.GOMOD) // There is none outside of a module.
	switch required := findRelease(`(?m)^\s*go\s+1\.([0-9]+)`, string(manifest)); {
	case required > supported:
		exit(exitUnsupported, "%v, and %s requires Go 1.%d; lower that with: go mod edit -go=1.%d.0", reason, installed.GOMOD, required, supported)
	case installed.GOTOOLCHAIN != "auto" && !strings.HasSuffix(installed.GOTOOLCHAIN, "+auto"):
		exit(exitUnsupported, "%v, and GOTOOLCHAIN=%s forbids a download; run `export GOTOOLCHAIN=auto`, or %s", reason, installed.GOTOOLCHAIN, install)
	}
	say("using %s, because %v", replacement, reason)
	// Without "+auto", a line "toolchain" in go.mod cannot lead back to the unsupported Go.
	selected, err := inspect("GOTOOLCHAIN=" + replacement)
	if err != nil {
		exit(exitUnsupported, "cannot download %s; try again with access to the Go module proxy, or %s", replacement, install)
	}
	if files, err = selected.adapt(); err != nil {
		exit(exitUnsupported, "%v; %s", err, install)
	}
	selected.GOTOOLCHAIN = replacement + "+auto" // A script may enter a module that requires a later patch release.
	return selected, files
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
