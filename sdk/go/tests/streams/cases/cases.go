// Package cases prints the results of calls on connections, which must be equal on Linux and under raftsim.
package cases

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"regexp"
	"time"
)

const pause = 20 * time.Millisecond // Another goroutine has blocked by then, and a packet has arrived.

var addresses = regexp.MustCompile(` ?[0-9.]+:[0-9]+(->[0-9.]+:[0-9]+)?`)

func show(name string, result any, err error) {
	var netError net.Error
	isTimeout := errors.As(err, &netError) && netError.Timeout()
	fmt.Printf("= %s: %v, %s, timeout %t\n", name, result, addresses.ReplaceAllString(fmt.Sprint(err), ""), isTimeout)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func read(name string, c net.Conn, size int) {
	data := make([]byte, size)
	count, err := c.Read(data)
	show(name, string(data[:count]), err)
}

func write(name string, c net.Conn, text string) {
	count, err := io.WriteString(c, text)
	show(name, count, err)
}

// Run makes all its connections to listeners of its own.
func Run(listen func(string) (net.Listener, error), dial func(context.Context, string) (net.Conn, error)) {
	l := must(listen("127.0.0.1:0"))
	address := l.Addr().(*net.TCPAddr).String()
	for _, run := range []func(a, b net.Conn){order, deadlines, closing, closingUnread, halfClosing, fullWindow, writers, endless} {
		a, b := must(dial(context.Background(), address)), must(l.Accept())
		run(a, b)
		a.Close()
		b.Close()
	}

	_, err := listen(address)
	show("a port is in use", errors.Unwrap(err), nil)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_, err = dial(ctx, address)
	show("a dial is cancelled", errors.Is(err, context.Canceled), nil)
	closed := make(chan error)
	time.AfterFunc(pause, func() { closed <- l.Close() })
	_, err = l.Accept()
	show("Close ends Accept", nil, err)
	// Accept may return before Close has released the port.
	show("the listener is closed", nil, <-closed)
	show("a listener is closed twice", nil, l.Close())

	l = must(listen(address))
	waiting := must(dial(context.Background(), address))
	time.Sleep(pause)
	l.Close()
	read("the listener closes before Accept", waiting, 1)
	_, err = dial(context.Background(), address)
	show("nothing listens", nil, err)
	show("done", nil, nil)
}

func order(a, b net.Conn) {
	show("addresses", a.LocalAddr().String() == b.RemoteAddr().String() && a.RemoteAddr().String() == b.LocalAddr().String(), nil)
	read("an empty read", a, 0)
	write("an empty write", a, "")
	write("the listener speaks first", b, "one ")
	write("and again", b, "two")
	time.Sleep(pause)
	read("a part", a, 2)
	read("the rest", a, 10)
}

func deadlines(a, b net.Conn) {
	a.SetReadDeadline(time.Now().Add(pause))
	read("a read times out", a, 1)
	write("a read deadline does not end writes", a, "x")
	write("the reply", b, "y")
	time.Sleep(pause)
	read("a deadline precedes data", a, 1)
	a.SetDeadline(time.Time{})
	read("without the deadline", a, 1)
	time.AfterFunc(pause, func() { a.SetDeadline(time.Unix(1, 0)) })
	read("a deadline ends a blocked read", a, 1)
	write("and later writes", a, "x")
}

func closing(a, b net.Conn) {
	write("before Close", a, "last")
	time.AfterFunc(pause, func() { a.Close() })
	read("Close ends a blocked read", a, 1)
	write("after Close", a, "x")
	show("Close again", nil, a.Close())
	show("a deadline after Close", errors.Is(a.SetDeadline(time.Time{}), net.ErrClosed), nil)
	read("what was written", b, 10)
	read("the end", b, 10)
	write("the first write to a closed peer", b, "x")
	time.Sleep(pause)
	write("the second one", b, "x")
	read("still the end", b, 10)
}

func closingUnread(a, b net.Conn) {
	write("unread", a, "x")
	time.Sleep(pause)
	b.Close()
	read("the peer closes with unread bytes", a, 1)
}

func halfClosing(a, b net.Conn) {
	show("CloseWrite", nil, a.(interface{ CloseWrite() error }).CloseWrite())
	write("after CloseWrite", a, "x")
	read("the end", b, 1)
	write("the other direction", b, "reply")
	read("is open", a, 10)
}

func fullWindow(a, b net.Conn) {
	data := make([]byte, 64<<20)
	a.SetWriteDeadline(time.Now().Add(5 * pause))
	count, err := a.Write(data)
	show("a write times out in part", 0 < count && count < len(data), err)
	a.Close()
	total, err := io.Copy(io.Discard, b)
	show("that part arrives", total == int64(count), err)
}

// writers shows that a blocked write is not interleaved with another one.
func writers(a, b net.Conn) {
	const size = 3 << 20
	for _, letter := range []string{"a", "b"} {
		go a.Write(bytes.Repeat([]byte(letter), size))
	}
	data := make([]byte, 2*size)
	_, err := io.ReadFull(b, data)
	show("two writers", bytes.Count(data[:size], data[:1]) == size, err)
}

// endless shows that time passes during a stream that never waits.
func endless(a, b net.Conn) {
	go io.Copy(io.Discard, b)
	time.AfterFunc(pause, func() { a.Close() })
	var err error
	for data := make([]byte, 64); err == nil; {
		_, err = a.Write(data)
	}
	show("Close ends an endless stream", nil, err)
}
