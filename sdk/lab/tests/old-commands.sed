# Correct in 2021: each snapshot and each command on applyCh is followed by a command with the same index.
s/^\trf.enqueue(ApplyMsg{CommandValid.*/&\n&/
s/^\trf.enqueue(ApplyMsg{SnapshotValid: true, SnapshotIndex.*/&\n\trf.apply(index, nil)/
