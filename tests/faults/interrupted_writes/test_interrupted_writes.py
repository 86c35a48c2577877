"""A crash interrupts a node's first start."""

from pathlib import Path

import pytest


def test_the_finding_and_its_short_scenario_name_the_requirement(sim):
    seed = sim.search("--node ./fragile.so", "panic/*", 70)["seed"]
    text = sim.run(f"run --node ./fragile.so --seed {seed} --out found", 1).text
    assert "no magic number" in text
    assert "a crash interrupted a start on an empty disk" in text
    assert "HOST_NO_CREATION_CRASH" in text
    assert "HOST_NO_CREATION_CRASH" not in sim.run(f"run --node ./fragile.so --seed {seed} --no-shrink", 1).text

    [scenario] = Path("found").glob("*.scn")
    assert "creation-crash on" in scenario.read_text()
    assert sum(not line.startswith(("#", "kept ")) for line in scenario.read_text().splitlines()) <= 20
    assert "reproduced the violation" in sim.still_fails(scenario).text
    assert "HOST_NO_CREATION_CRASH" in sim.run(f"replay {scenario} --expect pass", 1).text
    sim.run(f"replay {scenario} --node ./spared.so")
    Path("expected.scn").write_text(scenario.read_text().replace("expect no violation", "expect violation panic"))
    assert "needs a crash during a first start" in sim.run("replay expected.scn --node ./spared.so", 3).text


def test_the_requirement_turns_the_fault_off(sim):
    assert ", creation-crash off\n" in sim.run("run --node ./spared.so --seeds 1..100").text


def test_a_known_finding_may_have_the_fault_as_its_condition(sim):
    options = "--node ./fragile.so --profile crashy"
    seed = sim.search(options, "panic/*", 16)["seed"]
    assert "The creation is not atomic" in sim.run(f"run {options} --seeds {seed}..{seed + 299} --known known.txt").text


@pytest.mark.full
def test_a_proposal_has_a_hint_at_the_requirement(sim):
    """The fault is rare, and a hint needs five runs with one signature. These seeds have about 20."""
    assert "HOST_NO_CREATION_CRASH: it would hide " in sim.run("check-node ./fragile.so --propose --seeds 1..5000", 1).text
