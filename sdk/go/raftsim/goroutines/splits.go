package goroutines

// TCP may split a write anywhere. With the setting split-writes, the receiver does so to each segment. That
// needs no further packet or event, so shrinking can remove the setting from a run that does not need it.

import "math/bits"

// With one in so many seeds of `shuffle`, the second part is lost until its retransmission. A deadline or a
// reset can then leave half a message.
const lateRestOdds = 16

// split sets the position at which a Read ends early, and returns the part of the segment that arrives now.
func (c *conn) split(s segment) segment {
	size := uint64(len(s.payload))
	if !c.splitsWrites || size < 2 {
		return s
	}
	// Each power of two is as likely a bound, so that the header of a long message is also split.
	random := mix(c.own + s.position)
	head := 1 + mix(random)%(2<<(random%uint64(bits.Len64(size))))%(size-1)
	c.splitAt = s.position + head
	if seed := c.host.Schedule().Seed; seed != 0 && seed%lateRestOdds == 0 && !c.host.isSelf(c.peer) {
		c.host.Logf("split-writes: only %d of these %d bytes arrive", head, size)
		s.payload = s.payload[:head]
	}
	return s
}

// readable returns the bytes that one Read may take.
func (c *conn) readable() []byte {
	if c.read() < c.splitAt && c.splitAt < c.received {
		return c.input[:c.splitAt-c.read()]
	}
	return c.input
}
