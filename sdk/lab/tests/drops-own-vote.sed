# Correct: a candidate that has lost clears its vote for itself, which can no longer be counted.
s/^\tn.role, n.leader = raftsim.Follower, from$/\tif n.role == raftsim.Candidate {\n\t\tn.vote = 0\n\t\tn.save(n.last() + 1)\n\t}\n&/
