package raftsim

// Applier applies the committed entries of a node, and replies to the requests that wait for them. It
// is for a library that returns committed entries and read indexes, and leaves the clients to its caller.
type Applier struct {
	// ReadOutcome is the reply to a read: [OK] unless it is set, or [ByLease].
	ReadOutcome Outcome

	host      *Host
	applied   uint64
	committed uint64 // It is never below applied.
	proposals map[uint64]bool
	reads     []waitingRead // In the order of their arrival. Each index is above applied.
}

type waitingRead struct{ request, index uint64 }

// NewApplier returns the applier of a node that has just started.
func NewApplier(h *Host) *Applier {
	return &Applier{host: h, applied: emptyBase, committed: emptyBase, proposals: map[uint64]bool{}}
}

// Applied returns the index of the last entry or snapshot. At first that is 0, or the index before
// Declaration.FirstIndex.
func (a *Applier) Applied() uint64 { return a.applied }

// Commit notes that an index is committed, for a node that applies it in a later event.
func (a *Applier) Commit(index uint64) {
	if index > a.committed {
		a.committed = index
	}
}

// Committed returns the highest index that was committed or applied, for [Status].
func (a *Applier) Committed() uint64 { return a.committed }

// AwaitCommand replies [OK] to a proposal once its command is applied.
func (a *Applier) AwaitCommand(request uint64) { a.proposals[request] = true }

// AwaitIndex replies to a read once the index is applied, which may be at once. The reply has that
// index, so the node can declare [ReadIndexes].
func (a *Applier) AwaitIndex(request, index uint64) {
	a.reads = append(a.reads, waitingRead{request, index})
	a.advance(a.applied)
}

// Apply takes each committed entry in log order. The command is empty if the entry has none.
func (a *Applier) Apply(index uint64, command Command) {
	if len(command) > 0 {
		a.host.Apply(index, command)
		if a.proposals[command.ID()] {
			delete(a.proposals, command.ID())
			a.host.Reply(command.ID(), OK)
		}
	}
	a.advance(index)
}

// Restore is [Host.Restore]. A proposal that the snapshot contains gets no reply.
func (a *Applier) Restore(index uint64, snapshot []byte) {
	a.host.Restore(index, snapshot)
	a.advance(index)
}

func (a *Applier) advance(index uint64) {
	a.applied = index
	a.Commit(index)
	waiting := a.reads[:0]
	for _, read := range a.reads {
		if read.index <= index {
			a.host.ReplyRead(read.request, a.ReadOutcome, read.index)
		} else {
			waiting = append(waiting, read)
		}
	}
	a.reads = waiting
}
