# A restart forgets the vote.
s/(raft.term, raft.vote) = (term, vote)/(raft.term, _) = (term, vote)/
