package kernel

import (
	"path"
	"strings"
	"sync/atomic"
	"syscall"
)

// root is "/" as a path of the host.
const root = "."

// place is a name that has been resolved.
type place struct {
	path   string // It is relative to the root, and has no component "." or "..".
	suffix string // "/" or "/." if the name ends like that, so that the host can apply the rules for them.
}

func (at place) String() string { return at.path + at.suffix }

func isWithin(path, directory string) bool {
	return strings.HasPrefix(path, directory) && (len(path) == len(directory) || path[len(directory)] == '/')
}

func (p caller) resolve(n name) (at place, err error) {
	if n.text == "" {
		return at, syscall.ENOENT
	} else if at.path, err = p.start(n); err != nil {
		return at, err
	}
	for _, component := range strings.Split(n.text, "/") {
		switch component {
		case "":
			if at.suffix == "" {
				at.suffix = "/"
			}
		case ".":
			at.suffix = "/."
		case "..":
			// The host will not see this component, so it cannot check what precedes it.
			if _, err := p.statPlace(place{at.path, "/"}); err != nil && p.hasDisk {
				return at, err
			}
			at = place{path.Dir(at.path), "/."}
		default:
			at = place{path.Join(at.path, component), ""}
			if err := p.provide(at.path); err != nil {
				return at, err
			}
		}
	}
	return at, nil
}

// start returns the directory in which a name begins.
func (p caller) start(n name) (string, error) {
	if n.text[0] == '/' {
		return root, nil
	}
	d := &p.directory
	if n.directory != atWorkingDirectory {
		var err error
		if d, err = p.description(n.directory); err != nil {
			return "", err
		}
	}
	if !d.kind.isDirectory() {
		return "", syscall.ENOTDIR
	} else if d.isRemoved {
		return "", syscall.ENOENT
	}
	return d.path, nil
}

// follow keeps the paths of open directories correct after the one with that id is renamed, or is removed if
// target is "".
func (p caller) follow(id uint64, source, target string) {
	update := func(d *description) {
		switch {
		case d == nil || d.kind != directory || d.isRemoved:
		case !isWithin(d.path, source):
			d.isRemoved = d.path == target && d.id != id
		case target == "":
			d.isRemoved = true
		default:
			d.path = target + d.path[len(source):]
		}
	}
	for _, d := range p.descriptors {
		update(d)
	}
	update(&p.directory)
}

// ---- initial directories ----

// An initial directory exists for every node: "/tmp", and those that code for all nodes has made. It is put
// on the disk only when a node names it, so that other nodes make no call for it.
type initialDirectory struct {
	path string
	next *initialDirectory
}

var initialDirectories atomic.Pointer[initialDirectory]

func addInitial(directory string) {
	for !isInitial(directory) {
		first := initialDirectories.Load()
		initialDirectories.CompareAndSwap(first, &initialDirectory{directory, first})
	}
}

func isInitial(directory string) bool {
	for d := initialDirectories.Load(); d != nil; d = d.next {
		if isWithin(d.path, directory) {
			return true
		}
	}
	return directory == root || directory == "tmp"
}

// provide makes an initial directory durable. One that exists needs the sync too, because a process crash
// may have come between the two calls.
func (p caller) provide(directory string) error {
	if !p.hasDisk || p.isObserving || !isInitial(directory) || p.provided[directory] {
		return nil
	}
	if _, err := p.host.Stat(directory); err != nil {
		if err := p.host.Mkdir(directory); err != nil {
			return err
		}
	}
	p.provided[directory] = true
	return p.host.SyncDir(path.Dir(directory))
}

// ---- the working directory ----

func (p caller) chdir(n name) error {
	at, err := p.resolve(n)
	if err != nil || !p.hasDisk {
		return err
	}
	status, err := p.statPlace(place{at.path, "/"})
	if err == nil {
		p.directory = description{kind: directory, id: status.ID, path: at.path}
	}
	return err
}

func (p caller) getcwd(out []byte) (int64, error) {
	text := path.Join("/", p.directory.path) + "\x00"
	if p.directory.isRemoved {
		return 0, syscall.ENOENT
	} else if len(text) > len(out) {
		return 0, syscall.ERANGE
	}
	return int64(copy(out, text)), nil
}
