"""Scenarios respect the setup phase too."""

import re


def test_random_faults_wait(sim):
    assert "not set up" in sim.run("replay random.scn --node ./fragile.so --seeds 1..20", 1).text
    assert re.search(r"  crash n\d", sim.run("replay random.scn --node ./spared.so --trace").text)
    sim.run("replay random.scn --node ./spared.so --seeds 1..20")


def test_a_scenario_with_an_early_crash_is_skipped(sim):
    text = sim.run("replay early.scn random.scn --node ./spared.so").text
    assert "needs a fault before the first write is seen at every voter" in text


def test_a_stall_says_that_the_phase_has_not_ended(sim):
    assert "the setup phase has not ended: no write was acknowledged" in sim.run("run --node ./never_ready.so --no-shrink", 3).text


def test_a_run_without_faults_does_not_pass(sim):
    result = sim.run("run --node ./spared.so --set client=0 --seeds 1..5", 3)
    assert "the run had no faults" in result.text
    assert "\n0 passed" in result.text
