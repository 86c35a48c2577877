# Correct: one goroutine handles all events, also GetState. It can be stalled while votedFor is wrong, and it sends on
# applyCh before it answers for the first time.
s/^\tqueued  \*sync.Cond$/&\n\tevents  chan func()/
s/^\trf.queued = sync.NewCond.*/&\n\trf.events = make(chan func())\n\tgo rf.loop()/
s/^func (rf \*Raft) step(event func(\*node)) {$/func (rf *Raft) loop() {\
	(<-rf.events)()\
	rf.applyCh <- ApplyMsg{}\
	for event := range rf.events {\
		event()\
	}\
}\
\
&\
	done := make(chan bool, 1)\
	rf.events <- func() {\
		rf.votedFor = -1\
		done <- true\
		rf.handle(event)\
		close(done)\
	}\
	for range done {\
	}\
}\
\
func (rf *Raft) handle(event func(*node)) {/
s/^func (rf \*Raft) GetState.*/func (rf *Raft) GetState() (term int, isLeader bool) {\
	rf.step(func(n *node) { term, isLeader = int(n.term), n.role == raftsim.Leader })\
	return term, isLeader\
}\
\
func (rf *Raft) unused() (int, bool) {/
