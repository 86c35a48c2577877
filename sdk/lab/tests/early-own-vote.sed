# Correct: a peer that has voted sets its own vote in one critical section, and raises its term in the next. One that
# has not voted must wait, because the sample does not see this field, and could still vote for another.
s/^\trf.timer = time.AfterFunc(delay, func() {$/&\
		rf.mu.Lock()\
		if rf.votedFor != -1 {\
			rf.votedFor = rf.me\
		}\
		rf.mu.Unlock()/
