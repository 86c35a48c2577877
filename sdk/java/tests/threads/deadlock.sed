# The applier takes the Raft's lock under its own, and the Raft takes the two in the other order.
s/private void apply(/private synchronized void apply(/
