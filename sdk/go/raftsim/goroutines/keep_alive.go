package goroutines

// This file decides when an open connection gives its peer up. With tcp-model=simple, every idle connection
// sends probes at a fixed interval, whatever its options say.

import "time"

const (
	idleElections = 5 // That interval, in election timeouts.

	retransmissionTimeMax = 924 * time.Second // This follows from Linux's default of tcp_retries2.
)

// keepAlive holds the socket options of these names.
type keepAlive struct {
	isOn           bool
	idle, interval time.Duration
	count          int
	userTimeout    time.Duration
}

// goKeepAlive is what package net sets by default.
var goKeepAlive = keepAlive{isOn: true, idle: 15 * time.Second, interval: 15 * time.Second, count: 9}

func (c *conn) isIdle() bool { return c.state == connected && len(c.inFlight) == 0 && c.room() > 0 }

// probeTimes shortens the options once the faults have ended, so that the liveness phase need not wait for
// minutes. It does not help a node that would wait for hours.
func (c *conn) probeTimes() (idle, interval time.Duration) {
	idle, interval = c.keepAlive.idle, c.keepAlive.interval
	if election := c.host.process.config.ElectionMax; c.host.process.haveFaultsEnded && idle <= retransmissionTimeMax {
		return shorter(idle, 2*election), shorter(interval, election/2)
	}
	return idle, interval
}

func shorter(a, b time.Duration) time.Duration {
	if a < b {
		return a
	}
	return b
}

// untilProbe returns when an idle connection next asks for a sign of its peer. After a pause of the node, the
// probes that are overdue follow each other quickly.
func (c *conn) untilProbe() (delay time.Duration, isNeeded bool) {
	election := c.host.process.config.ElectionMax
	if !c.host.network.isLinux {
		return idleElections * election, true
	}
	idle, interval := c.probeTimes()
	delay = idle + time.Duration(c.probes)*interval - c.quietTime()
	if least := shorter(interval, election/2); delay < least {
		delay = least
	}
	return delay, c.keepAlive.isOn && !c.host.isSelf(c.peer)
}

func (c *conn) quietTime() time.Duration { return time.Duration(c.host.process.now - c.quietSince) }

// restartProbes follows a change of anything that untilProbe depends on.
func (c *conn) restartProbes() {
	if c.host.network.isLinux && c.isIdle() {
		c.startTimer()
	}
}

// hasTimedOut follows Linux, where keep-alive does nothing while bytes are unacknowledged.
func (c *conn) hasTimedOut() bool {
	k := c.keepAlive
	switch {
	case !c.host.network.isLinux:
		return k.isOn && c.isIdle() && c.probes > attemptsMax
	case c.probes == 0 && c.attempts <= 1: // The node may have been paused, so the peer gets one more chance.
		return false
	case k.userTimeout != 0:
		return c.quietTime() >= k.userTimeout
	case c.isIdle():
		return c.probes >= k.count
	}
	return c.quietTime() >= retransmissionTimeMax
}
