package goroutines

// This file carries out the faults of struct host_tcp_fault in host.h.

import (
	"syscall"
	"time"

	"raftsim"
	"raftsim/internal/scheduler"
)

// silence waits for the connection that it hits, and then holds that one's token. It outlasts the connection,
// so that the peer gets no reset either.
type silence struct {
	candidates []*conn // They have not been written to since the fault.
	writesLeft int
	expiresAt  int64 // No later write counts.

	token uint64
	endAt int64 // 0 means never.
}

func (p *process) TCPFault(fault scheduler.TCPFault) {
	switch fault.Type {
	case scheduler.TCPReset:
		p.DisconnectedFrom(fault.Peer)
	case scheduler.TCPClose:
		p.handle(closeTask, func() {
			for _, c := range p.host.connectionsWith(fault.Peer) {
				c.losePeer()
			}
			p.host.Abort(fault.Peer)
		})
	case scheduler.TCPSilence:
		p.handle(silenceTask, func() { p.host.planSilence(fault.Peer, fault.Nth, fault.Silence) })
	}
}

// losePeer has the effect of what the kernel of a dead process sends. Bytes that reach it after its close
// cause a reset, which only a writer sees.
func (c *conn) losePeer() {
	switch {
	case c.state == dialing:
		c.forget(syscall.ECONNREFUSED)
	case !c.hasEnded && (c.peerRead < c.acknowledgedBytes() || len(c.early) > 0):
		c.forget(syscall.ECONNRESET)
	case len(c.output) > 0 || c.room() <= 0:
		c.hasEnded = true
		c.forget(syscall.EPIPE)
	default:
		c.hasEnded = true
		c.forget(0)
	}
}

func (c *conn) acknowledgedBytes() uint64 {
	if c.isFinished && c.acknowledged > c.finishedAt {
		return c.finishedAt
	}
	return c.acknowledged
}

// takeError returns why the connection has ended. Linux says so only once, and then treats it as closed.
func (c *conn) takeError() syscall.Errno {
	errno := c.errno
	if errno != 0 && c.host.network.isLinux {
		c.errno, c.hasEnded = syscall.EPIPE, true
	}
	return errno
}

func (h *Host) planSilence(peer raftsim.ID, nth int, length time.Duration) {
	now := h.process.now
	s := &silence{candidates: h.connectionsWith(peer), writesLeft: nth, expiresAt: now + int64(h.process.config.ElectionMax)}
	if length != 0 {
		s.endAt = now + int64(length)
	}
	h.network.silences = append(h.network.silences, s)
}

// noteWrite precedes each write.
func (c *conn) noteWrite() {
	for _, s := range c.host.network.silences {
		count := len(s.candidates)
		if s.candidates = without(s.candidates, c); len(s.candidates) == count || c.host.process.now > s.expiresAt {
			continue
		}
		if s.writesLeft--; s.writesLeft == 0 {
			s.token, s.candidates = c.own, nil
			c.host.Logf("the connection from port %d to n%d:%d falls silent", c.port, c.peer, c.peerPort)
		}
	}
}

func (h *Host) isSilent(r route) bool {
	for _, s := range h.network.silences {
		if s.token != 0 && s.token == r.own && (s.endAt == 0 || h.process.now < s.endAt) {
			return true
		}
	}
	return false
}
