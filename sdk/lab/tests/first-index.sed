# Correct: a field holds the first index of the log, instead of the last one of the snapshot.
s/lastIncludedIndex/firstIndex/
s/= int(n.base), int(n.termAt/= int(n.base)+1, int(n.termAt/
