"""The note about harm belongs to the message, and not to its check."""

import pytest


@pytest.mark.parametrize("signature, note", [
    ("state-machine-safety/commit-wrong-entry", "the rule assumes no design"),
    ("commit-quorum/too-few-copies", "early warning"),
    ("pre-vote/too-few-pre-votes", "protects availability"),
    ("election-safety/follows-unelected-node", "no longer has that rule"),
])
def test_an_explanation_has_its_note(sim, signature, note):
    assert note in sim.run(f"explain {signature}").out


def test_two_leaders_are_no_early_warning(sim):
    assert "early warning" not in sim.run("explain election-safety/two-leaders").out


def test_a_removed_rule_may_still_be_listed_as_known(sim):
    (sim.work / "known.txt").write_text("election-safety/follows-unelected-node | An entry of an earlier release\n")
    sim.run("run --node hosted:raft --seeds 1..5 --known known.txt")
