package main

// These probes meet the faults of servers. In those with connections, n1 is the client of n2.

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"raftsim"
	"raftsim/goroutines"
)

func init() {
	socketProbes["download"] = pair(download, func(c net.Conn) { io.WriteString(c, "a part") })
	socketProbes["unread"] = pair(upload, func(net.Conn) {})
	socketProbes["short-keep-alive"] = pair(func() { await(shortKeepAlive) }, echo)
	socketProbes["default-keep-alive"] = pair(func() { await(net.Dialer{}) }, echo)
	socketProbes["no-keep-alive"] = pair(func() { await(net.Dialer{KeepAlive: -1}) }, echo)
	socketProbes["calls"] = pair(func() { callOnTwo(shortKeepAlive) }, echo)
	socketProbes["user-timeout"] = pair(func() { callOnTwo(net.Dialer{Control: setUserTimeout}) }, echo)
	socketProbes["late-reply"] = pair(reuseAfterTimeout, echo)
	socketProbes["rename"] = func(raftsim.ID) { new(store).run((*store).removeOld, (*store).install) }
	socketProbes["half-done"] = func(raftsim.ID) { new(store).run((*store).flush, (*store).change) }
}

var shortKeepAlive = net.Dialer{KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second, Count: 2}}

// pair gives the server an unsynced write, so that a scenario can choose the kind of its crash.
func pair(client func(), serve func(net.Conn)) func(raftsim.ID) {
	return func(id raftsim.ID) {
		if id == 1 {
			client()
			return
		}
		for l := raftsim.Get(net.Listen("tcp", ":1")); ; {
			go serve(raftsim.Get(l.Accept()))
			raftsim.Must(os.WriteFile("log", []byte("accepted"), 0o600))
		}
	}
}

func echo(c net.Conn) { io.Copy(c, c) }

var uptime = func() time.Duration { return goroutines.Current().Now() }

// show prints the innermost error, and the time in whole seconds.
func show(what string, err error) {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	fmt.Printf("= %v %s: %v\n", uptime().Truncate(time.Second), what, err)
}

func readByte(c net.Conn) error {
	_, err := c.Read(make([]byte, 1))
	return err
}

func writeByte(c net.Conn) error {
	_, err := c.Write([]byte{1})
	return err
}

func download() {
	c := raftsim.Get(net.Dial("tcp", "n2:1"))
	raftsim.Get(io.ReadFull(c, make([]byte, len("a part"))))
	show("read", readByte(c))
	_, err := net.DialTimeout("tcp", "n2:1", 50*time.Millisecond)
	show("dial", err)
}

func upload() {
	c := raftsim.Get(net.Dial("tcp", "n2:1"))
	raftsim.Must(writeByte(c))
	show("read", readByte(c))
	show("read", readByte(c))
	show("write", writeByte(c))
}

func await(dialer net.Dialer) { show("read", readByte(raftsim.Get(dialer.Dial("tcp", "n2:1")))) }

func setUserTimeout(_, _ string, c syscall.RawConn) error {
	const userTimeout = 18
	return c.Control(func(fd uintptr) { raftsim.Must(syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, userTimeout, 3000)) })
}

// callOnTwo makes one call on each of two connections, soon after the first second.
func callOnTwo(dialer net.Dialer) {
	for i, name := range []string{"first", "second"} {
		c := raftsim.Get(dialer.Dial("tcp", "n2:1"))
		time.AfterFunc(time.Second+time.Duration(i)*100*time.Millisecond, func() {
			raftsim.Must(writeByte(c))
			show(name, readByte(c))
		})
	}
}

func reuseAfterTimeout() {
	c, err := net.Dial("tcp", "n2:1")
	for request := byte(0); request < 50 && (err == nil || c != nil && errors.Is(err, os.ErrDeadlineExceeded)); request++ {
		reply := []byte{request}
		c.SetDeadline(time.Now().Add(time.Minute))
		c.Write(reply)
		if _, err = c.Read(reply); reply[0] != request {
			panic("the reply to an earlier request")
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// store has a frequent task, and one that runs once.
type store struct {
	mu         sync.Mutex
	isHalfDone bool
	age        int // Of the temporary file, in rounds.
}

func (s *store) run(often, once func(*store)) {
	if state, _ := os.ReadFile("state"); string(state) == "true" {
		panic("the state is half done")
	}
	goroutines.Current().AtLongStall(func(uint64) { show("a long stall begins", nil) })
	time.AfterFunc(225*time.Millisecond, func() { once(s) })
	for range 30 {
		time.Sleep(50 * time.Millisecond)
		often(s)
	}
}

// install has no lock within its race.
func (s *store) install() {
	raftsim.Must(os.WriteFile("temporary", nil, 0o600))
	raftsim.Must(os.Rename("temporary", "snapshot"))
	show("installed", nil)
}

func (s *store) removeOld() {
	if _, err := os.Stat("temporary"); err != nil {
		s.age = 0
	} else if s.age++; s.age > 5 {
		os.Remove("temporary")
	}
}

func (s *store) change() {
	s.isHalfDone = true
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isHalfDone = false
}

func (s *store) flush() {
	file := raftsim.Get(os.Create("state"))
	defer file.Close()
	fmt.Fprint(file, s.isHalfDone)
	raftsim.Must(file.Sync())
}
