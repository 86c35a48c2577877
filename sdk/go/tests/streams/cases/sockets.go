package cases

import (
	"context"
	"errors"
	"flag"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/nettest"
)

// RunOnSockets is Run for package net.
func RunOnSockets() {
	Run(func(address string) (net.Listener, error) { return net.Listen("tcp", address) },
		func(ctx context.Context, address string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		})
}

// RunSocketFeatures has the cases that need the types of package net.
func RunSocketFeatures() {
	a, b, stop, _ := pipe()
	show("the addresses agree", a.LocalAddr().String() == b.RemoteAddr().String(), nil)
	show("the peer", b.RemoteAddr().(*net.TCPAddr).IP, a.(*net.TCPConn).SetKeepAlivePeriod(time.Minute))
	must((&net.Buffers{[]byte("two "), []byte("parts")}).WriteTo(a))
	must(b.(*net.TCPConn).SyscallConn()).Read(func(fd uintptr) bool {
		first := make([]byte, 3)
		_, _, err := syscall.Recvfrom(int(fd), first, syscall.MSG_PEEK)
		if err != syscall.EAGAIN {
			show("a peek", string(first), err)
			show("an option", must(syscall.GetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE)), nil)
		}
		return err != syscall.EAGAIN
	})
	read("a vector", b, 20)
	a.(*net.TCPConn).CloseRead()
	read("after CloseRead", a, 20)
	a.(*net.TCPConn).SetLinger(0)
	a.Close()
	_, err := b.Read(make([]byte, 1))
	show("no lingering", errors.Is(err, syscall.ECONNRESET), nil)
	stop()
	copyThroughFiles()

	for _, isHTTP2 := range []bool{false, true} {
		server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			io.WriteString(w, r.Proto)
		}))
		server.EnableHTTP2 = isHTTP2
		server.StartTLS()
		show("over TLS", string(must(io.ReadAll(must(server.Client().Get(server.URL)).Body))), nil)
		server.Close()
	}
}

// copyThroughFiles uses each pair for which io.Copy has a system call of its own.
func copyThroughFiles() {
	a, b, stop, _ := pipe()
	defer stop()
	first, second := must(os.CreateTemp("", "")), must(os.CreateTemp("", ""))
	defer os.Remove(first.Name())
	defer os.Remove(second.Name())
	size := int64(must(io.WriteString(a, "a snapshot")))
	must(io.CopyN(first, b, size))
	must(first.Seek(0, io.SeekStart))
	must(io.Copy(second, first))
	must(second.Seek(0, io.SeekStart))
	must(io.Copy(a, second))
	must(io.CopyN(b, b, size))
	read("copied through files", a, 20)
}

// RunNettest prints the verdict of each test, and exits.
func RunNettest() {
	testing.Init()
	flag.CommandLine.Parse([]string{"-test.v"})
	test := testing.InternalTest{Name: "nettest", F: func(t *testing.T) { nettest.TestConn(t, pipe) }}
	testing.Main(func(_, _ string) (bool, error) { return true, nil }, []testing.InternalTest{test}, nil, nil)
}

func pipe() (a, b net.Conn, stop func(), err error) {
	l := must(net.Listen("tcp", "127.0.0.1:0")).(*net.TCPListener)
	defer l.Close()
	a, b = must(net.Dial("tcp", l.Addr().String())), must(l.AcceptTCP())
	return a, b, func() { a.Close(); b.Close() }, nil
}
