# A node that leads for the second time sends heartbeats only once it has got a command.
s/^type node struct {$/&\n\tleaderships int/
s/^\tn.role, n.leader = raftsim.Leader, n.config.ID$/&\n\tn.leaderships++/
s/^func (n \*node) Timer(uint64) {$/&\n\tif n.role == raftsim.Leader \&\& n.leaderships > 1 \&\& n.termAt(n.last()) < n.term {\n\t\treturn\n\t}/
