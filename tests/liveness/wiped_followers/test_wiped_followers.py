"""A stall takes long to replay, so these runs are short."""


def test_the_shrunk_scenario_names_the_wipe(sim):
    scenario = sim.shrink("--node ./keeps_match.so --profile calm --nodes 3 --steps 50", "progress/*", 5).read_text()
    assert "wipe n" in scenario
    assert "wiped disks" in scenario
