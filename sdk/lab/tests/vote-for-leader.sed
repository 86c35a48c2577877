# Correct: a follower records its leader as its vote.
s/^\tn.role, n.leader = raftsim.Follower, from$/&\n\tif n.vote != from {\n\t\tn.vote = from\n\t\tn.save(n.last() + 1)\n\t}/
