"""Correct servers whose messages look like those of a wrong one pass, and the wrong one is still found."""

import pytest

NODE = "--node sample/sample.server"
SAVE_AND_SEND = "        self.save()\n        self.broadcast()\n"
DROP_ON_FAILURE = """        self.broadcast()
        try:
            self.save()
        except OSError:
            self.log.pop()
            self.clients.clear()
            self.leader, self.votes = "nobody", set()
            self.postpone_election()
            return
"""
RECEIVE = "        kind, peer, term, *arguments = json.loads(self.network.recv(65536))\n"
RELAY = """        packet, source = self.network.recvfrom(65536)
        kind, peer, term, *arguments = json.loads(packet)
        if kind == "append" and source == self.addresses[peer]:
            for other in self.peers:
                if other != peer:
                    self.network.sendto(packet, self.addresses[other])
"""


@pytest.mark.parametrize("scenario, old, new", [
    ("failed_write", SAVE_AND_SEND, DROP_ON_FAILURE),
    ("one_copy", SAVE_AND_SEND, "        self.broadcast()\n        self.save()\n"),
    ("later_term", '"appended", 0)', '"appended", len(self.log) - 1 if self.leader not in ("", peer) else 0)'),
    ("stale_append", '"appended", 0)', '"appended", len(self.log) - 1 if self.leader == self.name else 0)'),
    ("relayed", RECEIVE, RELAY),
    ("two_of_four", "[-self.majority]", "[-((len(self.peers) + 2) // 2)]"),
], ids=["a leader drops an entry that it could not write", "a leader writes in parallel", "a reply of a later term has any index",
        "a leader that answers a stale append stays one", "a follower relays appends", "half of the voters commit"])
def test_a_safe_design_passes(sim, template, scenario, old, new):
    template("server.py", old, new)
    assert "1 passed" in sim.run(f"replay {scenario}.scn {NODE}").out


@pytest.mark.full
def test_a_node_that_obeys_a_deposed_leader_is_found(sim, template):
    template("server.py", "if term == self.term:", 'if term == self.term or kind == "append" and not self.leader:')
    finding = sim.search(f"{NODE} --nodes 3", "leader-completeness/* or log-retention/*", 5)
    out = sim.run(f"run {NODE} --nodes 3 --seed {finding['seed']} --no-shrink --check all,leader-completeness,log-retention", 1).out
    assert "does not store its term and vote" not in " ".join(out.split())
