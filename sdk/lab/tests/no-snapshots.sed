# Snapshot does nothing, as in the skeleton. Like most solutions, a new leader appends no entry of its own.
s/^\t\tn.Compact()$//
s/n.replicate(nil)/n.broadcast()/
