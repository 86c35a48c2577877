# file: log_unstable.go
# A snapshot that arrives while an earlier one is still being written inherits the mark that its
# write is in progress. It is never handed to the application, so the follower acknowledges a
# snapshot that it has not stored, and applies nothing more.
# signature: state-machine-safety/commit-wrong-entry@beyond-log
/^func (u \*unstable) restore(/,/^}/{
/snapshotInProgress = false/d
}
