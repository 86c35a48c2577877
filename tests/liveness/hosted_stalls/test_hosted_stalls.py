"""A pause of 20 seconds looks like a stall in the shortened liveness phase of the shrinker's first round."""

from pathlib import Path

import pytest


@pytest.mark.parametrize("pause", ["1", "20"])
def test_the_shrunk_scenario_keeps_both_crashes(sim, monkeypatch, pause):
    monkeypatch.setenv("PAUSE", pause)
    sim.build("late")
    sim.run("shrink stall.scn -o shrunk.scn")
    scenario = Path("shrunk.scn").read_text()
    assert "propose" not in scenario
    assert scenario.count("crash n1") == 2
    assert "reproduced the stall" in sim.still_fails("shrunk.scn").text
