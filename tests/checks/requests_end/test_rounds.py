"""The rounds of the liveness phase show an unanswered request without any earlier fault."""

import pytest


@pytest.mark.parametrize("scenario, node, message", [
    ("cut", "answers_last", "has applied a command that it got as the leader"),
    ("isolation", "forgets_commands", "although it declares that it ends each one"),
    ("isolation", "forgets_reads", "although it declares that it ends each one"),
    ("isolation", "forgets_changes", "although it declares that it ends each one"),
    ("transfer", "forgets_transfers", "has not replied to a request for a leadership transfer"),
    ("returns", "forgets_commands", "n1 has not replied to a command"),
])
def test_a_missing_reply_is_reported(sim, scenario, node, message):
    """Only a node that has declared that its requests end breaks a promise."""
    assert message in sim.run(f"replay {scenario}.scn --node ./{node}.so --seeds 1..3", 3 if node == "answers_last" else 1).out


@pytest.mark.parametrize("scenario, node", [
    ("cut", "template"),
    ("isolation", "ends_all"),
    ("transfer", "ends_all"),
    ("removal", "ends_all"),
    ("stays_outside", "forgets_commands"),
])
def test_a_node_that_owes_no_reply_passes(sim, scenario, node):
    sim.run(f"replay {scenario}.scn --node ./{node}.so")


def test_a_shrunk_scenario_keeps_its_round(sim):
    assert "finally round" in sim.shrink("--node ./answers_last.so", "request-completion/applied-command", mean=60).read_text()


def test_the_liveness_phase_waits_for_the_followers(sim):
    sim.run("replay late_followers.scn --node hosted:raft+replicates-at-heartbeats+ends-requests --level 0 --seeds 1..20")
