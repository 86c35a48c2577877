package main

import (
	"crypto/sha256"
	"embed"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

//go:embed _overlay/*.go
var sources embed.FS

// overlay maps paths below GOROOT/src to their new contents.
type overlay map[string]string

func generate(source string) (overlay, error) {
	o := overlay{}
	for _, e := range allEdits() {
		if _, isRead := o[e.file]; !isRead {
			text, err := os.ReadFile(filepath.Join(source, e.file))
			if err != nil {
				return nil, err
			}
			o[e.file] = string(text)
		}
		text, err := e.apply(o[e.file])
		if err != nil {
			return nil, fmt.Errorf("%s: %w", filepath.Join(source, e.file), err)
		}
		o[e.file] = text
	}
	for path, name := range additions {
		text, err := sources.ReadFile("_overlay/" + name)
		if err != nil {
			return nil, err
		}
		o[path] = string(text)
	}
	roots, err := standardRoots(source)
	o["runtime/sim_roots.go"] = fmt.Sprintf("package runtime\n\nconst SimStandardRoots = %q\n", roots)
	return o, err
}

// standardRoots lists the first elements of the import paths of the standard library.
func standardRoots(source string) (string, error) {
	entries, err := os.ReadDir(source)
	var names []string
	for _, entry := range entries {
		if entry.IsDir() && entry.Name() != "cmd" {
			names = append(names, entry.Name())
		}
	}
	return strings.Join(names, " "), err
}

func (e edit) apply(text string) (string, error) {
	from, to := 0, len(text)
	if e.within != "" {
		if count := strings.Count(text, "\n"+e.within); count != 1 {
			return "", fmt.Errorf("the anchor %q occurs %d times, not once", e.within, count)
		}
		from = strings.Index(text, "\n"+e.within) + 1
		to = from + strings.Index(text[from:], end) + len(end)
		if e.anchor == begin {
			to = from + strings.IndexByte(text[from:], '\n') + 1
		}
	}
	if count := strings.Count(text[from:to], e.anchor); count != 1 {
		return "", fmt.Errorf("the anchor %q occurs %d times, not once", strings.TrimSpace(e.within+" "+e.anchor), count)
	}
	replaced := strings.Replace(text[from:to], e.anchor, strings.ReplaceAll(e.text, "@", e.anchor), 1)
	return text[:from] + replaced + text[to:], nil
}

// store writes the overlay to a directory that is named after its contents, and returns the path of
// the file for go build -overlay. Builds may run at the same time.
func (o overlay) store(source, cache string) (string, error) {
	paths := slices.Sorted(maps.Keys(o))
	hash := sha256.New()
	fmt.Fprintf(hash, "%q %q", source, cache)
	for _, path := range paths {
		fmt.Fprintf(hash, "%q %q", path, o[path])
	}
	directory := filepath.Join(cache, fmt.Sprintf("%x", hash.Sum(nil)[:8]))
	if err := os.MkdirAll(directory, 0o777); err != nil {
		return "", err
	}
	replacements := map[string]string{}
	for _, path := range paths {
		copied := filepath.Join(directory, strings.ReplaceAll(path, "/", "_"))
		replacements[filepath.Join(source, path)] = copied
		if err := ensureFile(copied, o[path]); err != nil {
			return "", err
		}
	}
	index, err := json.Marshal(map[string]any{"Replace": replacements})
	if err != nil {
		return "", err
	}
	path := filepath.Join(directory, "overlay.json")
	return path, ensureFile(path, string(index))
}

// ensureFile replaces a file atomically, unless it has these contents.
func ensureFile(path, text string) error {
	if old, err := os.ReadFile(path); err == nil && string(old) == text {
		return nil
	}
	file, err := os.CreateTemp(filepath.Dir(path), "new")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	_, err = file.WriteString(text)
	if closeErr := file.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return err
	}
	return os.Rename(file.Name(), path)
}
