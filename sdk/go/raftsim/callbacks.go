package raftsim

import "time"

// Callbacks calls a function when a timer fires or a sync completes. A node embeds it for its methods
// Timer and Synced, and then does not call SetTimer or SyncAsync itself.
type Callbacks struct {
	host       *Host
	timers     map[uint64]func()
	lastTimer  uint64
	syncs      []func() // Those that are pending, oldest first.
	syncsEnded uint64   // Also the token of the last one that ended.
}

// NewCallbacks returns the callbacks of a node that has just started.
func NewCallbacks(h *Host) *Callbacks { return &Callbacks{host: h, timers: map[uint64]func(){}} }

// After calls f once, in an event of its own, when the delay has passed.
func (c *Callbacks) After(delay time.Duration, f func()) {
	c.lastTimer++
	c.timers[c.lastTimer] = f
	c.host.SetTimer(c.lastTimer, delay)
}

// AfterSync syncs a [File] or a [RecordLog] in the background, and then calls f. The functions are
// called in the order of their syncs. After an error, f is never called.
func (c *Callbacks) AfterSync(file interface{ SyncAsync(token uint64) error }, f func()) error {
	err := file.SyncAsync(c.syncsEnded + uint64(len(c.syncs)) + 1)
	if err == nil {
		c.syncs = append(c.syncs, f)
	}
	return err
}

// Timer is the event of a [Node].
func (c *Callbacks) Timer(timer uint64) {
	f := c.timers[timer]
	delete(c.timers, timer)
	f()
}

// Synced is the event of a [SyncWaiter].
func (c *Callbacks) Synced(token uint64) {
	for c.syncsEnded < token && len(c.syncs) > 0 {
		f := c.syncs[0]
		c.syncs, c.syncsEnded = c.syncs[1:], c.syncsEnded+1
		f()
	}
}
