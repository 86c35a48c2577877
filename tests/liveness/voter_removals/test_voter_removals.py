"""A dropped read is a finding."""


def test_the_shrunk_scenario_keeps_the_removal(sim):
    scenario = sim.shrink("--node ./forgets_read.so --profile calm --nodes 3 --steps 50", "read-completion/dropped-by-removal", 39)
    assert "remove " in scenario.read_text()
