"""The template's log has no defence against corruption."""

import itertools
import re

from support.simulator import BUDGET_FACTOR

OPTIONS = "--node ./default_faults.so --set file-corruption=on"


def test_the_shrunk_scenario_needs_the_corruption(sim):
    scenario = sim.shrink(f"{OPTIONS} --check committed-durability", "committed-durability/*", 14).read_text()
    assert re.search(r"corrupt n\d sector", scenario)
    assert re.search(r"Faults in this scenario: [^.]*corruption", scenario)


def test_each_finding_replays_as_a_scenario(sim):
    """It would not if a check blamed a step for a corruption that follows it."""
    seeds = [finding["seed"] for finding in itertools.islice(sim.findings(OPTIONS, "*", BUDGET_FACTOR * 15), 4)]
    assert seeds
    for seed in seeds:
        assert sim.run(f"run {OPTIONS} --seed {seed} --no-shrink --export {seed}.scn", None).status in (1, 3)
        sim.run(f"replay {seed}.scn --node ./default_faults.so")
