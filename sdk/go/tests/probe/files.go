package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"syscall"

	"raftsim"
)

// filesNode tests files and the record log on raftsim's own disk, and panics if a result is wrong.
type filesNode struct{ host *raftsim.Host }

func (filesNode) Receive(raftsim.ID, []byte) {}
func (filesNode) Timer(uint64)               {}
func (n filesNode) Synced(token uint64)      { n.host.Logf("synced %d", token) }

// Propose expects the next sync to fail.
func (n filesNode) Propose(uint64, raftsim.Command) {
	log, _, err := raftsim.OpenRecordLog(n.host, "retried")
	must(err)
	must(log.Append([]byte("one")))
	assertError(log.SyncAsync(43), syscall.EIO)
	assertError(log.Sync(), syscall.EIO)
	log, records, err := raftsim.OpenRecordLog(n.host, "retried")
	must(err)
	must(log.Sync())
	n.host.Logf("repaired %q", records)
}

func startFiles(h *raftsim.Host, _ raftsim.Config) filesNode {
	log, records, err := raftsim.OpenRecordLog(h, "durable")
	must(err)
	h.Logf("recovered %q", records)
	if len(records) == 0 {
		testFiles(h)
		testRecordLog(h)
		testFS(h.FS())
		testStreams(h.FS())
		must(log.Rewrite([]byte("rewritten")))
		must(log.Append([]byte("synced")))
		must(log.SyncAsync(42))
		must(log.Append([]byte("unsynced")))
		syncDirectory(h.FS())
	} else {
		checkDirectory(h.FS())
	}
	return filesNode{h}
}

func testFiles(h *raftsim.Host) {
	must(h.Mkdir("d"))
	f, err := h.Open("d/a", raftsim.Create|raftsim.Exclusive)
	must(err)
	_, err = h.Open("d/a", raftsim.Create|raftsim.Exclusive)
	assertError(err, fs.ErrExist)
	_, err = h.Open("d/a\x00b", 0)
	assertError(err, syscall.EINVAL)
	assertEqual(`5 <nil>`)(f.WriteAt([]byte("hello"), 1))
	assertEqual(`0 write d/a: invalid argument`)(f.WriteAt([]byte("x"), -1))
	must(f.Truncate(4))
	must(f.Allocate(5))
	assertEqual(`5 <nil>`)(f.Size())
	data := make([]byte, 8)
	count, err := f.ReadAt(data, 1)
	assertError(err, io.EOF)
	assertEqual("hel\x00")(string(data[:count]))

	other, err := h.Open("d/a", 0)
	must(err)
	must(f.Lock())
	assertEqual("true")(other.Lock() != nil)
	must(f.Close())
	must(other.Lock())
	_, err = h.Open("d/c", raftsim.Create) // It may get the descriptor of f.
	must(err)
	assertError(f.Sync(), syscall.EBADF)

	must(h.Rename("d/a", "d/b"))
	assertEqual("[b c] <nil>")(h.ReadDir("d"))
	must(h.Remove("d/b"))
	assertEqual("[c] <nil>")(h.ReadDir("d"))
	_, err = h.ReadDir("e")
	assertError(err, fs.ErrNotExist)
}

func testRecordLog(h *raftsim.Host) {
	reopen := func(want string) *raftsim.RecordLog {
		log, records, err := raftsim.OpenRecordLog(h, "d/log")
		must(err)
		assertEqual(want)(fmt.Sprintf("%q", records))
		return log
	}
	log := reopen(`[]`)
	must(log.Append([]byte("one"), nil, []byte("three")))
	must(log.Close())
	must(reopen(`["one" "" "three"]`).Close())

	f, err := h.Open("d/log", 0)
	must(err)
	must(f.Allocate(100)) // Zeros are no records.
	must(reopen(`["one" "" "three"]`).Close())
	assertEqual("32 <nil>")(f.Size())
	must(f.Truncate(31)) // The last record is torn.
	must(reopen(`["one" ""]`).Append([]byte("four")))
	must(reopen(`["one" "" "four"]`).Close())
	assertEqual("1 <nil>")(f.WriteAt([]byte("F"), 27)) // Its checksum is wrong.
	log = reopen(`["one" ""]`)

	must(log.Rewrite([]byte("new")))
	must(log.Append([]byte("next")))
	must(reopen(`["new" "next"]`).Close())
	assertEqual("[c log] <nil>")(h.ReadDir("d"))
}

func assertEqual(want string) func(...any) {
	return func(values ...any) {
		if got := fmt.Sprintln(values...); got != want+"\n" {
			panic(fmt.Sprintf("got %q, want %q", got, want))
		}
	}
}

func assertError(got, want error) {
	if !errors.Is(got, want) {
		panic(fmt.Sprintf("got %v, want %v", got, want))
	}
}
