"""These nodes fail with every seed."""

import pytest


def test_a_panic_over_the_failed_call_names_the_limit(sim):
    assert "(a call has failed at raftsim's limit of 256 open files)" in sim.run("run --node ./leaking.so --seed 1 --no-shrink", 1).text


@pytest.mark.parametrize("node, status", [("panics", 1), ("stalls", 3), ("aborts", 1)])
def test_a_later_finding_names_the_limit(sim, node, status):
    finding = sim.json(f"run --node ./{node}.so --seed 1 --steps 50 --no-shrink", status).finding
    assert finding["text"].endswith("limit of 64 GiB in one file)")


def test_a_run_that_needs_a_larger_disk_is_undecided(sim):
    text = sim.run("run --node ./fills.so --seed 1", 3).text
    assert "a node needs more than 256 MiB" in text
    assert "violation" not in text
