# A restart forgets the vote.
/vote = saved.vote();/d
