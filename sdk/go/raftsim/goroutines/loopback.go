package goroutines

// raftsim has no link from a node to itself, so such segments arrive within their event. An endless stream
// would never let that event end, and Go collects garbage only between events. So a burst has a limit, and
// the segments beyond it take time.

import "time"

const (
	burstMax          = 4 << 20 // Bytes.
	segmentOverhead   = 512     // Bytes. With them, the limit also ends an exchange of tiny messages.
	burstsPerElection = 32
)

type loopback struct {
	burstAt   int64 // On the clock of the process.
	burstSize int
	resumesAt int64 // All segments wait until then, so that none overtakes another.
}

func (h *Host) sendToSelf(r route, s segment) {
	l, now := &h.network.loopback, h.process.now
	if l.burstAt != now {
		l.burstAt, l.burstSize = now, 0
	}
	if l.burstSize += segmentOverhead + len(s.payload); l.burstSize > burstMax {
		l.resumesAt = now + int64(h.process.config.ElectionMax/burstsPerElection)
	}
	if now < l.resumesAt {
		time.AfterFunc(time.Duration(l.resumesAt-now), func() { h.receiveSegment(r, s) })
	} else {
		go h.receiveSegment(r, s)
	}
}
