package main

import (
	"io"
	"io/fs"
	"syscall"
	"testing/iotest"

	"raftsim"
)

func testFS(s raftsim.FS) {
	describe := func(name string) (string, int64, bool) {
		info := raftsim.Get(s.Stat(name))
		return info.Name(), info.Size(), info.IsDir()
	}
	must(s.MkdirAll("/a/b/c", 0))
	must(s.MkdirAll("a/b/", 0))
	must(s.MkdirAll("/", 0))
	f := raftsim.Get(s.Create("/a/b/f"))
	assertEqual("3 <nil>")(f.Write([]byte("abc")))
	must(f.Close())
	assertEqual("f 3 false")(describe("a/b/f"))
	assertEqual("c 0 true")(describe("/a/b/c"))
	assertEqual(". 0 true")(describe("/"))
	for i := 0; i < 300; i++ { // At most 256 files can be open.
		describe("a/b/f")
	}
	_, err := s.Stat("/a/missing")
	assertError(err, fs.ErrNotExist)
	_, err = s.Open("/../a")
	assertError(err, syscall.EINVAL)
	assertError(s.MkdirAll("a/b/f", 0), syscall.ENOTDIR)
	assertError(s.MkdirAll("a/b/f/g", 0), syscall.ENOTDIR)

	lock := raftsim.Get(s.Lock("/a/lock"))
	_, err = s.Lock("/a/lock")
	assertEqual("true")(err != nil)
	must(lock.Close())
	must(raftsim.Get(s.Lock("/a/lock")).Close())

	must(s.Rename("/a/b/f", "/a/b/c/g"))
	assertEqual("[g] <nil>")(s.List("/a/b/c"))
	assertError(s.Remove("/a/b"), syscall.ENOTEMPTY)
	must(s.RemoveAll("/a/b"))
	must(s.RemoveAll("/a/b"))
	assertEqual("[lock] <nil>")(s.List("/a"))
}

// syncDirectory makes only the first of two new names durable, as checkDirectory sees after the power loss.
func syncDirectory(s raftsim.FS) {
	directory := raftsim.Get(s.Open("/a"))
	must(s.MkdirAll("/a/synced", 0))
	must(directory.Sync())
	must(s.MkdirAll("/a/unsynced", 0))
	must(directory.Close())
	assertError(directory.Sync(), syscall.EBADF)
}

func checkDirectory(s raftsim.FS) { assertEqual("[lock synced] <nil>")(s.List("/a")) }

func testStreams(s raftsim.FS) {
	f := raftsim.Get(s.Create("stream"))
	assertEqual("6 <nil>")(io.WriteString(f, "hello "))
	assertEqual("5 <nil>")(io.WriteString(f, "world"))
	assertEqual("6 <nil>")(f.Seek(-5, io.SeekEnd))
	assertEqual("1 <nil>")(io.WriteString(f, "W"))
	assertEqual("0 <nil>")(f.Seek(-7, io.SeekCurrent))
	assertEqual("0 seek stream: invalid argument")(f.Seek(-1, io.SeekStart))
	assertEqual("0 seek stream: invalid argument")(f.Seek(0, 3))
	must(iotest.TestReader(f, []byte("hello World"))) // It also tests Seek and ReadAt.

	end := raftsim.Get(s.OpenFile("stream", raftsim.Append))
	assertEqual("1 <nil>")(io.WriteString(end, "!"))
	assertEqual("12 <nil>")(end.Seek(0, io.SeekCurrent))
	assertEqual("0 <nil>")(raftsim.Get(s.Create("stream")).Size())
	must(f.Close())
	_, err := f.Stat()
	assertError(err, syscall.EBADF)
}
