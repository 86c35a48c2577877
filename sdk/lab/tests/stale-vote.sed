# A vote from an earlier term is counted. With stale.sed, a stale acknowledgement may cause a panic first.
s/case m.term < n.term: \/\/ The reply is stale/case m.term < n.term \&\& m.kind != voteReply: \/\/ The reply is stale/
