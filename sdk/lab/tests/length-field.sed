# Correct: deleted entries stay in the slice, and a field holds the last index.
s/^\tvotedFor, commitIndex .*/&\n\tlastIndex int/
s/^\trf.log = append(rf.log\[:0\], LogEntry{})$/\trf.lastIndex = int(n.last())\
	defer func(length int) {\
		if length > len(rf.log) {\
			rf.log = rf.log[:length]\
		}\
	}(len(rf.log))\
&/
