# Correct: Make takes the lock, and leaves it to a goroutine that loads the state.
s/^\trf.step(func(\*node) { rf.sample = start(host, config) })$/\trf.mu.Lock()\n\tgo func() {\n\t\tdefer rf.mu.Unlock()\n\t\trf.sample = start(host, config)\n\t\trf.copyState()\n\t}()/
