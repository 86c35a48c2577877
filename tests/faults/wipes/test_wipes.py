"""The shrinker keeps a wipe safe."""


def test_the_shrunk_scenario_has_a_wipe_that_the_correct_node_survives(sim):
    scenario = sim.shrink("--node ./reports_and_votes.so", "leader-completeness/*", 35)
    assert "wipe n" in scenario.read_text()
    assert "not safe" not in sim.still_fails(scenario).err
    assert "1 passed" in sim.run(f"replay {scenario} --node ./reports.so --expect pass").text
