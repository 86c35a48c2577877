package goroutines

// This file decodes the system calls of package net. It serves those instead of replacing net.Listen and net.Dial,
// because servers assert the types *net.TCPListener and *net.TCPConn.

import (
	"encoding/binary"
	"math/bits"
	"net"
	"strings"
	"syscall"
	"time"

	"raftsim"
	"raftsim/internal/kernel"
)

// The overlay makes these calls for the poller and the resolver.
const (
	pollReset = 10000 + iota
	pollWait
	pollUnblock
	pollSetDeadline
	resolveName
)

// The descriptors of sockets lie between real ones and those of simulated files.
const firstSocket, socketDescriptors = 1 << 20, 1 << 23

func isSocketCall(c *kernel.Call) bool {
	return c.Number == syscall.SYS_SOCKET || c.Number == resolveName ||
		c.Int64(0) >= firstSocket && c.Int64(0) < firstSocket+socketDescriptors
}

// serveSocketCall has the results of kernel.Serve.
func (h *Host) serveSocketCall(c *kernel.Call) (int64, error) {
	switch s := h.network.sockets[c.Int64(0)]; {
	case c.Number == resolveName:
		node, err := h.findHost(strings.TrimSuffix(string(c.Bytes(0)), "."))
		return int64(binary.BigEndian.Uint32(tcpAddress(node, 0).IP.To4())), err
	case c.Number == syscall.SYS_SOCKET:
		return h.openSocket(c.Int(0), c.Int(1)&^syscall.SOCK_CLOEXEC)
	case s == nil:
		return 0, kernel.Unsupported("the socket is not one of this node; all nodes share the package variables")
	default:
		return s.serve(c)
	}
}

func (h *Host) openSocket(family, kind int) (int64, error) {
	if kind != syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK || family != syscall.AF_INET && family != syscall.AF_INET6 {
		return 0, kernel.Unsupported("it is not simulated, unlike the TCP sockets of package net")
	} else if family == syscall.AF_INET6 {
		return 0, syscall.EAFNOSUPPORT // As on a machine without IPv6.
	}
	return h.addSocket(h.newSocket(defaultOptions)), nil
}

// addSocket derives the descriptor from the seed, so that it is practically never valid in another node.
func (h *Host) addSocket(s *socket) int64 {
	n := &h.network
	if n.socketCount++; n.sockets == nil {
		n.sockets = map[int64]*socket{}
	}
	descriptor := firstSocket + int64((mix(h.process.config.Seed)+n.socketCount)%socketDescriptors)
	n.sockets[descriptor] = s
	return descriptor
}

func (s *socket) serve(c *kernel.Call) (int64, error) {
	switch c.Number {
	case syscall.SYS_BIND, syscall.SYS_CONNECT:
		node, port, err := s.host.readAddress(c)
		if err != nil && c.Number == syscall.SYS_BIND {
			return 0, syscall.EADDRNOTAVAIL
		} else if err != nil {
			return 0, err
		} else if c.Number == syscall.SYS_BIND {
			return 0, s.bind(node, port)
		}
		return 0, s.connect(node, port)
	case syscall.SYS_LISTEN:
		return 0, s.listen()
	case syscall.SYS_ACCEPT4:
		accepted, err := s.accept()
		if err != nil {
			return 0, err
		}
		writeAddress(c, accepted.conn.peer, accepted.conn.peerPort)
		return s.host.addSocket(accepted), nil
	case syscall.SYS_GETSOCKNAME:
		writeAddress(c, s.node, s.port)
	case syscall.SYS_SETSOCKOPT:
		s.setOption(c)
	case syscall.SYS_GETSOCKOPT:
		return 0, s.getOption(c)
	case syscall.SYS_CLOSE:
		delete(s.host.network.sockets, c.Int64(0))
		s.close()
	case pollReset, pollWait:
		return s.wait(c.Int(1) == 'w', c.Number == pollWait), nil
	case pollUnblock:
		s.isClosing = true
		s.changed.broadcast()
	case pollSetDeadline:
		s.setDeadline(time.Duration(c.Int64(2)), c.Int(1) != 'w', c.Int(1) != 'r')
	default:
		return s.serveConnected(c)
	}
	return 0, nil
}

func (s *socket) serveConnected(c *kernel.Call) (int64, error) {
	switch n := c.Number; {
	case n == syscall.SYS_FCNTL || n == syscall.SYS_DUP:
		return 0, kernel.Unsupported("a socket cannot become a file")
	case s.conn == nil:
		return 0, syscall.ENOTCONN
	case n == syscall.SYS_READ:
		return s.read(c.Bytes(1))
	case n == syscall.SYS_WRITE:
		return s.write(c.Bytes(1))
	case n == syscall.SYS_WRITEV:
		return s.write(c.Gather())
	case n == syscall.SYS_SHUTDOWN:
		s.shutDown(c.Int(1) != syscall.SHUT_WR, c.Int(1) != syscall.SHUT_RD)
	case n == syscall.SYS_GETPEERNAME:
		writeAddress(c, s.conn.peer, s.conn.peerPort)
	case n == syscall.SYS_RECVFROM && c.Int(3)&syscall.MSG_PEEK != 0 && len(s.conn.input) > 0:
		return int64(copy(c.Bytes(1), s.conn.readable())), nil
	case n == syscall.SYS_RECVFROM:
		return s.read(c.Bytes(1))
	default:
		return 0, syscall.ENOSYS
	}
	return 0, nil
}

// ---- addresses ----

func (h *Host) findHost(name string) (raftsim.ID, error) {
	if node, exists := h.findNode(name); exists {
		return node, nil
	}
	h.Logf("%s is %s", name, notANode)
	return 0, syscall.EHOSTUNREACH
}

func (h *Host) readAddress(c *kernel.Call) (node raftsim.ID, port int, err error) {
	address := *(*syscall.RawSockaddrInet4)(c.Pointer(1))
	switch ip := net.IP(address.Addr[:]); {
	case ip.IsUnspecified():
		node = anyAddress
	case ip.IsLoopback():
		node = loopbackAddress
	default:
		node, err = h.findHost(ip.String())
	}
	return node, int(bits.ReverseBytes16(address.Port)), err
}

func writeAddress(c *kernel.Call, node raftsim.ID, port int) {
	address := syscall.RawSockaddrInet4{Family: syscall.AF_INET, Port: bits.ReverseBytes16(uint16(port))}
	copy(address.Addr[:], tcpAddress(node, port).IP.To4())
	*(*syscall.RawSockaddrInet4)(c.Pointer(1)), *(*uint32)(c.Pointer(2)) = address, syscall.SizeofSockaddrInet4
}
