import re

import pytest

JUMPS = "--profile reads --set wall-jump=300ms --check all,leader-lease,contact,lease-promise"


def test_the_monotonic_clock_is_that_of_the_host(sim):
    plain, monotonic = (sim.json(f"run --node ./{node}.so --seeds 1..40").summary for node in ("plain", "monotonic"))
    assert monotonic["digest"] == plain["digest"]


def test_a_jump_breaks_a_lease_on_either_wall_clock(sim):
    seed = sim.search(f"--node ./wall.so {JUMPS}", "*", 39)["seed"]
    assert sim.json(f"run --node ./realtime.so {JUMPS} --seeds 1..{seed} --no-shrink", 1).finding["seed"] == seed
    sim.run(f"run --node ./wall.so --profile reads --set wall-jump=0 --seed {seed}")
    scenario = sim.work / sim.json(f"run --node ./wall.so {JUMPS} --seed {seed}", 1).finding["scenario"]
    assert re.search(r"clock n\d+ wall (back|forward)", scenario.read_text())


@pytest.mark.parametrize("node, status", [("plain", 0), ("wall", 1)])
def test_a_scenario_distinguishes_the_clocks(sim, node, status):
    sim.run(f'replay "$ROOT/scenarios/read/lease-wall-clock.scn" --node ./{node}.so', status)


def test_a_scenario_reproduces_the_jumps_under_a_steady_leader(sim):
    options = "--node ./polls.so --profile crashy --nodes 3 --steps 300 --set wall-jump=500ms"
    findings = list(sim.findings(options, "stability/*", 220))
    assert findings
    for finding in findings:
        sim.run(f"run {options} --seed {finding['seed']} --no-shrink --export run.scn", 3)
        assert "reproduced the expected violation" in sim.run("replay run.scn").text
