package main

import "fmt"

// unstoredConfiguration splits a cluster of three by one failed write. appendConfigurationEntry adopts
// the new configuration also if dispatchLogs has failed to store it, and no log ever has it. The next
// change of that server therefore differs by two voters from the configuration of the others.
func unstoredConfiguration() (observed string, isBug bool) {
	c := newCluster(3, 0)
	defer c.shutdown()
	first := c[0]
	first.store.failsOnce.Store(true)
	err := first.RemoveServer(c[2].id, 0, 0).Error()
	observed = fmt.Sprintf("  the removal of %s has returned: %v\n", c[2].id, err)

	// The failure has deposed the leader, so it must lead again.
	await("the first leader", func() bool {
		leader := c.write("again")
		if leader != first {
			_ = leader.LeadershipTransferToServer(first.id, first.transport.LocalAddr()).Error() // The loop tries again.
		}
		return leader == first
	})
	observed += fmt.Sprintf("  %s has the configuration %v\n", first.id, first.servers())
	if len(first.servers()) == len(c) {
		return observed, false
	}

	cut(c[:1], c[1:])
	cut(c[1:], c[:1])
	if first.RemoveServer(c[1].id, 0, 0).Error() != nil {
		return observed, false
	}
	c[:1].write("left")
	c[1:].write("right")
	return observed + c.String(), true
}
