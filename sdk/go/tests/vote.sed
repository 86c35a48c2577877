# The vote is not saved, so a restarted node can vote twice in a term.
s/ vote: n\.vote, index: index,/ index: index,/
