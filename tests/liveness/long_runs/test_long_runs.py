"""The searches run only the kinds of run that have a warm-up."""

import re
from pathlib import Path

import pytest

from support.simulator import BUDGET_FACTOR, status_of


def scenarios(sim, node, profile, status, mean):
    """Yields the shrunk scenarios of the runs with that exit status. Each must replay, and so must its saved run."""
    for seed in range(1, 1 + BUDGET_FACTOR * mean):
        result = sim.json(f"run --node ./{node}.so --profile {profile} --seed {seed}", None)
        if result.status == status and result.finding["kind"] != "undecided":
            sim.run(f"replay {result.finding['artefact']} --node ./{node}.so", status_of(result.finding))
            sim.still_fails(f"{result.finding['scenario']} --node ./{node}.so")
            yield Path(result.finding["scenario"]).read_text()


def is_short_load(scenario):
    length = sum(not line.startswith(("#", "kept ")) for line in scenario.splitlines())
    return re.search(r"(?m)^load n[1-5] \d{3,4}\b", scenario) and length <= 30


def steps(sim, options):
    return sim.json(f"run {options}").summary["steps"]


@pytest.mark.parametrize("node, status", [("leaks", 3), ("narrow", 1)])
def test_a_finding_shrinks_to_a_short_scenario_with_a_load(sim, node, status):
    assert any(map(is_short_load, scenarios(sim, node, "warm-up", status, 2)))


def test_a_warm_up_after_the_faults_fills_the_log(sim):
    assert any(scenarios(sim, "hoards", "late-warm-up", 3, 2))


def test_an_explicit_length_or_setting_removes_the_warm_ups(sim):
    def kinds(options):
        return set(sim.json(f"run --seeds 1..400 {options}").summary["kinds"])

    warm_ups = {"warm-up", "late-warm-up", "absence"}
    assert warm_ups <= kinds("")
    assert not warm_ups & (kinds("--steps 500") | kinds("--set warm-up=0"))


def test_the_setting_gives_any_seed_a_warm_up(sim):
    assert steps(sim, "--seed 2 --nodes 3 --profile calm --steps 100 --set warm-up=2000") > 5000


def test_a_node_that_never_compacts_its_log_keeps_room_for_the_faults(sim):
    def has_crash(seed):
        sim.run(f"run --node hosted:raft+no-snapshots --seed {seed} --profile crashy --set warm-up=2000 --export run.scn")
        return re.search(r"(?m)^[^#\n]*\bcrash n\d", Path("run.scn").read_text())

    assert any(map(has_crash, range(1, 11)))
