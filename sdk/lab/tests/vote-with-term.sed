# Correct: a new term does not clear votedFor, because another field says in which term it counts.
s/^\tvotedFor, commitIndex /\tvotedForTerm int\n&/
s/^\trf.votedFor, rf.commitIndex = .*/\trf.commitIndex = int(n.commit)\n\tif n.vote != 0 || n.term == 0 {\n\t\trf.votedFor, rf.votedForTerm = int(n.vote)-1, int(n.term)\n\t}/
