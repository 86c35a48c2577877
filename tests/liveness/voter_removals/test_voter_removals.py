"""A dropped read is a finding, but a lost majority is not."""


def test_the_shrunk_scenario_keeps_the_removal(sim):
    scenario = sim.shrink("--node ./forgets_read.so --profile calm --nodes 3 --steps 50", "read-completion/dropped-by-removal", 39)
    assert "remove " in scenario.read_text()


def test_a_live_quorum_without_a_majority_leaves_the_run_undecided(sim):
    assert sim.json("replay majority_lost.scn --node ./late_change.so", 3).records("scenario")[0]["outcome"] == "undecided"
