# Correct: Make has an optional parameter, and Snapshot has a result. The course's tests compile with both.
s/^\(func Make(.*ApplyMsg\))/\1, names ...string)/
s/^func (rf \*Raft) Snapshot(\(.*\)) {$/func (rf *Raft) Snapshot(\1) error {\
	rf.trim(index, snapshot)\
	return nil\
}\
\
func (rf *Raft) trim(\1) {/
