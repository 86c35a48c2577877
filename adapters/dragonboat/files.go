package main

import (
	"path"
	"syscall"

	"github.com/lni/vfs"
	"raftsim"
)

// fileSystem gives the SDK's file system the types of the library's interface.
type fileSystem struct {
	raftsim.FS
	node *node
}

type file struct {
	*raftsim.File
	node *node
}

func (s fileSystem) wrap(f *raftsim.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return file{f, s.node}, nil
}

func (s fileSystem) Create(name string) (vfs.File, error)  { return s.wrap(s.FS.Create(name)) }
func (s fileSystem) OpenDir(name string) (vfs.File, error) { return s.wrap(s.FS.Open(name)) }

func (s fileSystem) Open(name string, _ ...vfs.OpenOption) (vfs.File, error) {
	return s.wrap(s.FS.Open(name))
}

func (s fileSystem) OpenForAppend(name string) (vfs.File, error) {
	return s.wrap(s.OpenFile(name, raftsim.Append))
}

func (s fileSystem) Remove(name string) error {
	s.node.hasRemoved = true
	return s.FS.Remove(name)
}

func (s fileSystem) RemoveAll(name string) error {
	s.node.hasRemoved = true
	return s.FS.RemoveAll(name)
}

func (fileSystem) PathBase(name string) string     { return path.Base(name) }
func (fileSystem) PathDir(name string) string      { return path.Dir(name) }
func (fileSystem) PathJoin(parts ...string) string { return path.Join(parts...) }

// Only Pebble uses these three.
func (fileSystem) Link(_, _ string) error                      { return syscall.ENOTSUP }
func (fileSystem) ReuseForWrite(_, _ string) (vfs.File, error) { return nil, syscall.ENOTSUP }
func (fileSystem) GetDiskUsage(string) (vfs.DiskUsage, error) {
	return vfs.DiskUsage{}, syscall.ENOTSUP
}

func (f file) Sync() error {
	n := f.node
	// The library leaves removals unsynced, and raftsim would probe the node at each later commit.
	// So the next sync includes them, as in a file system with one journal.
	if n.hasRemoved {
		n.hasRemoved = false
		raftsim.Must(n.host.SyncDir("."))
	}
	// An only voter writes an entry and its commit in one record, which a crash may keep.
	// raftsim sees such a commit before the crash only if the sync blocks the whole node.
	// Syncs of directories block it, too, so other goroutines never overlap with them.
	if n.isLeader() && n.replica.voters.Len() == 1 || raftsim.Get(f.Stat()).IsDir() {
		return f.SyncNode()
	}
	return f.File.Sync()
}

// The values of the option sync-at-start. Tan relies on records of its logs that it has not synced, and
// that bug would end one run in five. A sync of only those files hides no other bug.
const syncNothing, syncLogs, syncAll = 0, 1, 2

// syncAtStart makes durable what a crashed process has written below a path.
func syncAtStart(s raftsim.FS, name string, scope uint64) {
	f := raftsim.Get(s.Open(name))
	if raftsim.Get(f.Stat()).IsDir() {
		for _, child := range raftsim.Get(s.List(name)) {
			syncAtStart(s, path.Join(name, child), scope)
		}
	}
	if scope == syncAll || path.Ext(name) == ".log" {
		raftsim.Must(f.Sync())
	}
	raftsim.Must(f.Close())
}
