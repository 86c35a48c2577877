package main

// This file selects the Go toolchain. It must compile with Go 1.19, to tell its users what to do.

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

// A release of Go is its minor version: 26 stands for Go 1.26 and its patches.
type release int

const (
	oldestSupported release = 25
	newestSupported release = 27
	firstSwitching  release = 21 // Earlier releases ignore GOTOOLCHAIN.
)

// replacement names the toolchain to use instead of one that is not supported. Users of an older Go get 1.26, the last
// release that gives a module below go 1.23 the buffered timer channels which it has for them.
func replacement(r release) string {
	if r <= 26 {
		return "go1.26.8"
	}
	return "go1.27.5"
}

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
	if t.release() < oldestSupported || t.release() > newestSupported {
		return nil, fmt.Errorf("%s is not one of the supported releases, Go 1.%d to 1.%d", t.GOVERSION, oldestSupported, newestSupported)
	}
	files, err := generate(t.source(), t.release())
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
	name := replacement(installed.release())
	install := fmt.Sprintf("unpack https://go.dev/dl/%s.%s-%s.tar.gz and put its go/bin first on the PATH", name, runtime.GOOS, runtime.GOARCH)
	manifest, _ := os.ReadFile(installed.GOMOD) // There is none outside of a module.
	switch required := findRelease(`(?m)^\s*go\s+1\.([0-9]+)`, string(manifest)); {
	case required > newestSupported:
		exit(exitUnsupported, "%v, and %s requires Go 1.%d; lower that with: go mod edit -go=1.%d.0", reason, installed.GOMOD, required, newestSupported)
	case installed.release() < firstSwitching:
		exit(exitUnsupported, "%v, and cannot download another; %s", reason, install)
	case installed.GOTOOLCHAIN != "auto" && !strings.HasSuffix(installed.GOTOOLCHAIN, "+auto"):
		exit(exitUnsupported, "%v, and GOTOOLCHAIN=%s forbids a download; run `export GOTOOLCHAIN=auto`, or %s", reason, installed.GOTOOLCHAIN, install)
	}
	say("using %s, because %v", name, reason)
	// Without "+auto", a line "toolchain" in go.mod cannot lead back to the unsupported Go.
	selected, err := inspect("GOTOOLCHAIN=" + name)
	if err != nil {
		exit(exitUnsupported, "cannot download %s; try again with access to the Go module proxy, or %s", name, install)
	}
	if files, err = selected.adapt(); err != nil {
		exit(exitUnsupported, "%v; %s", err, install)
	}
	selected.GOTOOLCHAIN = name + "+auto" // A script may enter a module that requires a later supported release.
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
