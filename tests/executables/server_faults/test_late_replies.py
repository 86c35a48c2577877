"""Rounds deliver a late reply over TCP, and count it only if its connection is still open."""

ROUNDS = "--nodes 3 --profile rounds --steps 600"
COUNTS_OLD_VOTES = ("if term == self.term:", 'if term == self.term or kind == "vote":')
CLOSES = ("        self.begin_term(self.term + 1, self.name)\n",
          "        self.begin_term(self.term + 1, self.name)\n        while self.unread:\n            self.unread.popitem()[0].close()\n")


def test_a_candidate_that_counts_an_old_vote_is_found(sim, server):
    sim.search(f"{server('tcp', COUNTS_OLD_VOTES)} {ROUNDS}", "election-safety/leads-without-votes", 2)


def test_a_reply_on_a_closed_connection_is_not_counted(sim, server):
    """This candidate closes the connections of its peers, so no old vote can reach it."""
    counts = sim.json(f"run {server('tcp', COUNTS_OLD_VOTES, CLOSES)} {ROUNDS} --seeds 1..3").summary["sometimes"]
    assert counts["late reply in a later candidacy"] == counts["late reply in a later leadership"] == 0
