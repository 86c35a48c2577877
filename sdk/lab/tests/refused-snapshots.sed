# Correct until 2022: each snapshot on applyCh follows a wrong one, which CondInstallSnapshot refuses.
s/^func (rf \*Raft) restore(.*/func (*Raft) CondInstallSnapshot(term, _ int, _ []byte) bool { return term != -1 }\n\n&\
	rf.enqueue(ApplyMsg{SnapshotValid: true, SnapshotTerm: -1})/
