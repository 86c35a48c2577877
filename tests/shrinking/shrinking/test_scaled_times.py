"""The times of a trace differ from those of its scenario if the node has its own timeouts."""


def test_a_shrunk_scenario_says_that_its_times_are_scaled(sim):
    (sim.work / "late.scn").write_text('mode manual\nat 1s propose n1 "x=1"\nexpect violation panic\n')
    sim.run("shrink late.scn --node ./ages.so -o short.scn")
    assert "so 1s lasts 10 s." in (sim.work / "short.scn").read_text()
