# Correct: a peer sets its own vote in one critical section, and raises its term in the next.
s/^\trf.timer = time.AfterFunc(delay, func() {$/&\n\t\trf.mu.Lock()\n\t\trf.votedFor = rf.me\n\t\trf.mu.Unlock()/
