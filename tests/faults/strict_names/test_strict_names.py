"""A finding shows that it needs strict names."""


def test_the_shrunk_scenario_keeps_the_setting(sim):
    scenario = sim.shrink("--node ./nameless.so --set strict-names=on", "promise-durable/*", 2)
    assert "set strict-names on" in scenario.read_text()
