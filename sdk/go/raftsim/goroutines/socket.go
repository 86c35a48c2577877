package goroutines

import (
	"syscall"
	"time"

	"raftsim"
)

// socket is a non-blocking TCP socket, with the state that the runtime's poller would have for it.
type socket struct {
	host    *Host
	node    raftsim.ID // With the port, its local address.
	port    int
	options []optionValue

	listener *listener // At most one of these two is set.
	conn     *conn
	changed  *signal // Theirs.

	isClosing, isReadShut, resetsAtClose bool
	readDeadline, writeDeadline          time.Time
}

func (h *Host) newSocket(options []optionValue) *socket {
	return &socket{host: h, node: anyAddress, options: append([]optionValue(nil), options...), changed: new(signal)}
}

func (s *socket) bind(node raftsim.ID, port int) error {
	if node != anyAddress && !s.host.isSelf(node) {
		return syscall.EADDRNOTAVAIL
	} else if s.host.findListener(node, port) != nil {
		return syscall.EADDRINUSE
	} else if port == 0 {
		port = s.host.assignPort()
	}
	s.node, s.port = node, port
	return nil
}

func (s *socket) listen() error {
	err := s.bind(s.node, s.port)
	if err == nil {
		s.listener = s.host.addListener(s.node, s.port)
		s.changed = &s.listener.changed
	}
	return err
}

func (s *socket) accept() (*socket, error) {
	if s.listener == nil {
		return nil, syscall.EINVAL
	} else if len(s.listener.backlog) == 0 {
		return nil, syscall.EAGAIN
	}
	accepted := s.host.newSocket(s.options)
	accepted.attach(s.listener.take())
	return accepted, nil
}

func (s *socket) connect(node raftsim.ID, port int) error {
	if node == anyAddress {
		node = loopbackAddress
	}
	if s.port == 0 {
		s.port = s.host.assignPort()
	}
	s.attach(s.host.newConn(dialing, route{peer: node}, s.port, port))
	s.conn.retransmit()
	return syscall.EINPROGRESS
}

func (s *socket) attach(c *conn) {
	s.conn, s.changed, s.node, s.port = c, &c.changed, s.host.addressFor(c.peer), c.port
	s.applyOptions()
}

func (s *socket) read(out []byte) (int64, error) {
	if c := s.conn; len(c.input) > 0 || c.hasEnded || s.isReadShut {
		return int64(c.consume(out)), nil
	} else if c.errno != 0 {
		return 0, c.takeError()
	}
	return 0, syscall.EAGAIN
}

func (s *socket) write(data []byte) (int64, error) {
	switch c := s.conn; {
	case c.errno != 0:
		return 0, c.takeError()
	case c.isFinished:
		return 0, syscall.EPIPE
	case c.room() == 0:
		return 0, syscall.EAGAIN
	}
	return int64(s.conn.produce(data)), nil
}

func (s *socket) shutDown(reads, writes bool) {
	if s.isReadShut = s.isReadShut || reads; writes {
		s.conn.finish()
	}
	s.changed.broadcast()
}

func (s *socket) close() {
	switch {
	case s.listener != nil:
		s.listener.Close()
	case s.conn == nil:
	case s.conn.state == dialing || s.resetsAtClose:
		s.conn.reset()
	default:
		s.conn.Close()
	}
}

// ---- the poller ----

// setDeadline takes the time that is left, or 0 for no deadline.
func (s *socket) setDeadline(left time.Duration, reads, writes bool) {
	var deadline time.Time
	if left != 0 {
		deadline = time.Now().Add(left)
	}
	if reads {
		s.readDeadline = deadline
	}
	if writes {
		s.writeDeadline = deadline
	}
	s.changed.broadcast()
}

// wait has the results of runtime_pollWait or, unless it blocks, of runtime_pollReset.
func (s *socket) wait(writes, blocks bool) int64 {
	const isReady, isClosing, isLate = 0, 1, 2
	deadline := &s.readDeadline
	if writes {
		deadline = &s.writeDeadline
	}
	for ; !s.isClosing; s.changed.wait(*deadline) {
		if hasPassed(*deadline) {
			return isLate
		} else if !blocks || s.isReady(writes) {
			return isReady
		}
	}
	return isClosing
}

func (s *socket) isReady(writes bool) bool {
	switch c := s.conn; {
	case c == nil:
		return s.listener != nil && len(s.listener.backlog) > 0
	case writes:
		return c.errno != 0 || c.isFinished || c.state != dialing && c.room() > 0
	default:
		return c.errno != 0 || c.hasEnded || len(c.input) > 0 || s.isReadShut
	}
}
