"""The node is the variant of the template that forgets its files."""

import shutil

import pytest

from support.simulator import BUDGET_FACTOR


@pytest.fixture(autouse=True)
def without_crashes(monkeypatch):
    monkeypatch.setenv("VARIANT", "forgets no_crashes")


def test_it_fails_unless_it_rules_out_crashes(sim, monkeypatch):
    monkeypatch.setenv("VARIANT", "forgets")
    sim.search("--node ./variant.so --steps 600", "promise-durable/*", 2)


@pytest.mark.parametrize("options", ["--profile mixed", "--profile crashy", "--upgrade ./other.so"])
def test_it_passes(sim, options):
    shutil.copy(sim.build("variant"), "other.so")
    sim.run(f"run --node ./variant.so --seeds 1..60 --steps 600 --no-shrink {options}")


@pytest.mark.parametrize("check, rule", [("election-safety", "too-few-votes"), ("commit-quorum", "too-few-copies")])
def test_its_quorums_are_checked(sim, check, rule):
    """Without the other checks, a run may continue until the node is no longer deterministic. So each seed runs alone."""
    run = f"run --node ./small_quorum.so --nodes 5 --steps 600 --check {check} --no-shrink"
    results = (sim.run(f"{run} --seed {seed + 1}", None) for seed in range(BUDGET_FACTOR * 3))
    assert any(result.status == 1 and f"{check}/{rule}" in result.text for result in results)
