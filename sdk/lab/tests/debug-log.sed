# Correct: the first call opens a debug log that all peers share, in a directory of the student's machine.
s/^\t"sync"$/\t"os"\n&/
s/^func Make(.*/var debugLog *os.File\
\
func debug(line string) {\
	if debugLog == nil {\
		var err error\
		if debugLog, err = os.Create("missing\/debug.log"); err != nil {\
			panic(err)\
		}\
	}\
	debugLog.WriteString(line)\
	debugLog.Sync()\
}\
\
&/
s/^func (rf \*Raft) \(GetState\|send\)(.*/&\n\tdebug("\1")/
