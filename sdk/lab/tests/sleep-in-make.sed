# Correct: Make sleeps after it has started its goroutines.
s/^\tgo rf.deliver()$/&\n\ttime.Sleep(10 * time.Millisecond)/
