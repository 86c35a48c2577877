# A reply from an earlier term is accepted.
/The reply is stale/d
