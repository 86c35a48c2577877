# The peer sends on applyCh while it holds its lock.
/The service may call Snapshot/d
/The service has the message/d
