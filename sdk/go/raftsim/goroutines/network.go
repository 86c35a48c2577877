package goroutines

// This file opens connections. conn.go has what the node does with one, and segments.go the protocol.

import (
	"context"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"raftsim"
)

const (
	subnet   = "192.0.2." // RFC 5737 reserves it, so an address that leaves the simulation reaches nothing.
	notANode = "not a node of the cluster, such as n1 or " + subnet + "1"

	// These take the place of a node's id for 127.0.0.1 and 0.0.0.0.
	loopbackAddress, anyAddress = 0, raftsim.NodeMax + 1

	firstFreePort, freePorts = 32768, 28232 // Linux assigns these.
)

// network holds the listeners and connections of a node. They are few, and slices keep their order fixed.
type network struct {
	listeners   []*listener
	connections []*conn
	ends        uint64 // The number of connections so far.
	assigned    int    // The number of ports that were assigned.
	loopback    loopback
	silences    []*silence
	isLinux     bool // The setting tcp-model is not `simple`.

	sockets     map[int64]*socket // By their descriptors.
	socketCount uint64            // So far.
}

// Listen accepts the connections of [Host.Dial] at an address such as ":7000". Its host may also be this
// node. The port 0 selects a free one. The addresses of listeners and connections are of type *net.TCPAddr.
func (h *Host) Listen(address string) (net.Listener, error) {
	node, port, err := h.resolve(address)
	switch {
	case err != nil:
	case node != h.process.config.ID:
		err = os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)
	case port == 0:
		port = h.assignPort()
	case h.findListener(anyAddress, port) != nil:
		err = os.NewSyscallError("bind", syscall.EADDRINUSE)
	}
	if err != nil {
		return nil, &net.OpError{Op: "listen", Net: "tcp", Err: err}
	}
	return h.addListener(anyAddress, port), nil
}

func (h *Host) addListener(address raftsim.ID, port int) *listener {
	l := &listener{host: h, address: address, port: port}
	h.network.listeners = append(h.network.listeners, l)
	return l
}

// Dial connects to a listener of any node. Port 7000 of node 2 is "n2:7000" or "192.0.2.2:7000". Dial fails
// if nothing listens there, if the context ends, or if the peer has not answered after several attempts.
//
// The connection behaves as one of TCP, and also has CloseWrite. It sends lost bytes again until they
// arrive, so it outlasts a partition. Write blocks while the peer has a megabyte unread. [Host.Abort] resets
// the connection, and so does a peer that has restarted, once a packet reaches it. Declare
// raftsim.Disconnects, so that the node learns of a crash at once, and campaigns also reset connections.
//
// raftsim sees only segments, which carry no promises and may be acknowledged or delayed without the
// library's knowledge. So declare at most level 2, and neither TimerResets nor PromptReplication.
func (h *Host) Dial(ctx context.Context, address string) (net.Conn, error) {
	node, port, err := h.resolve(address)
	if err != nil {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: err}
	}
	if err = ctx.Err(); err == nil {
		c := h.newConn(dialing, route{peer: node}, h.assignPort(), port)
		if err = c.connect(ctx); err == nil {
			return c, nil
		}
	}
	return nil, &net.OpError{Op: "dial", Net: "tcp", Addr: tcpAddress(node, port), Err: err}
}

func (c *conn) connect(ctx context.Context) error {
	c.retransmit()
	for c.state == dialing {
		select {
		case <-c.changed.next():
		case <-ctx.Done():
			c.forget(0)
			return ctx.Err()
		}
	}
	if c.errno != 0 {
		return os.NewSyscallError("connect", c.errno)
	}
	return nil
}

func (h *Host) resolve(address string) (node raftsim.ID, port int, err error) {
	name, service, err := net.SplitHostPort(address)
	if err != nil {
		return 0, 0, err
	}
	number, err := strconv.ParseUint(service, 10, 16)
	if err != nil {
		return 0, 0, &net.AddrError{Err: "invalid port", Addr: address}
	}
	switch strings.ToLower(name) {
	case "", "0.0.0.0", "::", "localhost", "127.0.0.1", "::1":
		return h.process.config.ID, int(number), nil
	}
	if node, exists := h.findNode(name); exists {
		return node, int(number), nil
	}
	return 0, 0, &net.AddrError{Err: "the host is " + notANode, Addr: address}
}

func (h *Host) findNode(name string) (node raftsim.ID, exists bool) {
	name = strings.ToLower(name)
	for _, prefix := range [...]string{"n", subnet} {
		node, err := strconv.ParseUint(strings.TrimPrefix(name, prefix), 10, 64)
		if strings.HasPrefix(name, prefix) && err == nil && node >= 1 && node <= uint64(h.process.config.NodeCount) {
			return node, true
		}
	}
	return 0, false
}

func (h *Host) isSelf(node raftsim.ID) bool {
	return node == loopbackAddress || node == h.process.config.ID
}

// addressFor returns the local address of a connection with that peer.
func (h *Host) addressFor(peer raftsim.ID) raftsim.ID {
	if peer == loopbackAddress {
		return loopbackAddress
	}
	return h.process.config.ID
}

func tcpAddress(node raftsim.ID, port int) *net.TCPAddr {
	switch node {
	case loopbackAddress:
		return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
	case anyAddress:
		return &net.TCPAddr{IP: net.IPv4zero, Port: port}
	}
	return &net.TCPAddr{IP: net.ParseIP(subnet + strconv.FormatUint(node, 10)), Port: port}
}

func (h *Host) assignPort() int {
	for {
		port := firstFreePort + h.network.assigned%freePorts
		if h.network.assigned++; h.findListener(anyAddress, port) == nil {
			return port
		}
	}
}

func (h *Host) findListener(address raftsim.ID, port int) *listener {
	for _, l := range h.network.listeners {
		if l.port == port && (l.address == address || l.address == anyAddress || address == anyAddress) {
			return l
		}
	}
	return nil
}

func (h *Host) connectionsWith(peer raftsim.ID) (list []*conn) {
	for _, c := range h.network.connections {
		if c.peer == peer {
			list = append(list, c)
		}
	}
	return list
}

func without[T comparable](list []T, element T) []T {
	for i := range list {
		if list[i] == element {
			return append(list[:i], list[i+1:]...)
		}
	}
	return list
}

// ---- listeners ----

type listener struct {
	host     *Host
	address  raftsim.ID
	port     int
	backlog  []*conn
	isClosed bool
	changed  signal
}

func (l *listener) Accept() (net.Conn, error) {
	for len(l.backlog) == 0 {
		if l.isClosed {
			return nil, l.closedError("accept")
		}
		<-l.changed.next()
	}
	return l.take(), nil
}

func (l *listener) take() *conn {
	c := l.backlog[0]
	l.backlog = l.backlog[1:]
	return c
}

func (l *listener) Close() error {
	if l.isClosed {
		return l.closedError("close")
	}
	for _, c := range l.backlog {
		c.reset()
	}
	l.isClosed, l.backlog = true, nil
	l.host.network.listeners = without(l.host.network.listeners, l)
	l.changed.broadcast()
	return nil
}

func (l *listener) Addr() net.Addr { return tcpAddress(l.host.process.config.ID, l.port) }

func (l *listener) closedError(operation string) error {
	return &net.OpError{Op: operation, Net: "tcp", Addr: l.Addr(), Err: net.ErrClosed}
}

// signal wakes all goroutines that wait for a change. They then test their conditions again.
type signal struct{ channel chan struct{} }

func (s *signal) next() <-chan struct{} {
	if s.channel == nil {
		s.channel = make(chan struct{})
	}
	return s.channel
}

// wait returns at the next change, or at the deadline unless that is zero.
func (s *signal) wait(deadline time.Time) {
	if !deadline.IsZero() {
		defer time.AfterFunc(time.Until(deadline), s.broadcast).Stop()
	}
	<-s.next()
}

func (s *signal) broadcast() {
	if s.channel != nil {
		close(s.channel)
		s.channel = nil
	}
}
