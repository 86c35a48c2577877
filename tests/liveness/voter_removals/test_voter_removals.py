"""A dropped read is a finding."""


def test_the_shrunk_scenario_keeps_the_removal(sim):
    scenario = sim.shrink("--node ./forgets_read.so --profile calm --nodes 3 --steps 50", "read-completion/dropped-by-removal", 39)
    assert "remove " in scenario.read_text()


def test_a_removed_node_is_not_cited_as_crashed(sim):
    text = sim.run("replay remove_all.scn --node ./forgets_read.so", 3).text
    assert " was shut down for good" in text
    assert " crashed" not in text
