# Correct: each RPC prints to standard output, and to a standard error that a package variable has kept.
s/^\t"sync"$/\t"os"\n&/
s/^func Make(.*/var debugOutput = os.Stderr\n\n&/
s/^func (rf \*Raft) send(.*/&\n\tos.Stdout.WriteString("a debug line on stdout\\n")\n\tdebugOutput.WriteString("a debug line on stderr\\n")/
