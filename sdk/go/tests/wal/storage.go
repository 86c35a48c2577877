// This file gives the SDK's example the storage of hashicorp/raft-wal, which keeps its metadata in bbolt. The
// test adds the example's other files.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

const directory = "/var/lib/wal"

var checkpoint = []byte("checkpoint")

type storage struct {
	*wal.WAL
	last uint64
}

func openStorage() (s *storage, records [][]byte, err error) {
	must(os.MkdirAll(directory, 0o777))
	var files types.VFS = fs.New()
	if os.Getenv("NO_SYNC") != "" {
		files = withoutSync{files}
	}
	segmentSize, err := strconv.Atoi(os.Getenv("SEGMENT_SIZE"))
	must(err)
	// The library acts on metadata that a process crash has left unsynced. After a power loss, it would create a segment that exists.
	if f, err := os.Open(directory + "/wal-meta.db"); err == nil {
		must(f.Sync())
		must(f.Close())
	}
	w, err := wal.Open(directory, wal.WithSegmentSize(segmentSize), wal.WithLogger(hclog.NewNullLogger()),
		wal.WithSegmentFiler(segment.NewFiler(directory, files)))
	must(err)
	// The library syncs no parent of its directory, nor the name or the entries of a segment that it finds after a process crash.
	segments, err := filepath.Glob(directory + "/*.wal")
	must(err)
	for _, path := range append([]string{"/", "/var", "/var/lib", directory}, segments...) {
		f, err := os.Open(path)
		must(err)
		must(f.Sync())
		must(f.Close())
	}
	s = &storage{WAL: w}
	s.last, err = w.LastIndex()
	must(err)
	for index := uint64(1); index <= s.last; index++ {
		var entry raft.Log
		must(w.GetLog(index, &entry))
		records = append(records, entry.Data)
	}
	if saved, err := w.GetUint64(checkpoint); err != nil || saved > s.last {
		return nil, nil, fmt.Errorf("the log ends at %d, before the checkpoint %d (%v)", s.last, saved, err)
	}
	return s, records, nil
}

// Append also syncs.
func (s *storage) Append(record []byte) error {
	s.last++
	return s.StoreLog(&raft.Log{Index: s.last, Data: record})
}

// Sync sometimes writes to bbolt.
func (s *storage) Sync() error {
	if s.last%4 != 0 {
		return nil
	}
	return s.SetUint64(checkpoint, s.last)
}

type withoutSync struct{ types.VFS }

func (v withoutSync) Create(directory, name string, size uint64) (types.WritableFile, error) {
	f, err := v.VFS.Create(directory, name, size)
	return unsyncedFile{f}, err
}

type unsyncedFile struct{ types.WritableFile }

func (unsyncedFile) Sync() error { return nil }
