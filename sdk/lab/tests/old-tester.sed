# Correct until 2020: Make sends on applyCh, and a method that happens to be named Snapshot is not for the tester.
s/^\tgo rf.deliver()$/&\n\trf.applyCh <- ApplyMsg{}/
s/^func (rf \*Raft) Snapshot(.*/&\n\tpanic("only the key-value server may call Snapshot")/
# The persister's private fields are visible in the package.
s/persister.ReadRaftState()/persister.raftstate/
