import os
from pathlib import Path

import pytest

TASKS, DEFERRED_STATUS, STALL_POINTS = 8, 16, 32  # The variations of host.h.


@pytest.fixture
def node(sim, monkeypatch):
    """A function that sets the environment of scheduled.c, and returns the option for that node."""
    def configure(variations, stall_points=300, point_limit=40):
        monkeypatch.setenv("INNER", str(Path(os.environ["RAFTSIM"]).parent / "examples/libcore.so"))
        monkeypatch.setenv("VARIATIONS", str(variations))
        monkeypatch.setenv("STALL_POINTS", str(stall_points))
        monkeypatch.setenv("POINT_LIMIT", str(point_limit))
        return "--node ./scheduled.so"
    return configure


@pytest.mark.parametrize("variations, stall_points, reason", [
    (DEFERRED_STATUS, 0, "a deferred status or stall points, but no tasks"),
    (TASKS | STALL_POINTS, 31, "its stall_points must be from 32 to 4096"),
    (TASKS | STALL_POINTS, 4097, "its stall_points must be from 32 to 4096"),
])
def test_an_invalid_declaration_is_rejected_in_one_line(sim, node, variations, stall_points, reason):
    result = sim.run(f"run {node(variations, stall_points)}", 2)
    assert reason in result.err and result.err.count("\n") == 1 and not result.out


def test_a_deferred_status_passes_level_3_with_the_rule_about_commits(sim):
    out = sim.run("run --node hosted:raft+deferred-status --level 3 --seeds 1..100 --max-undecided 10 -v").out
    assert "commit-ahead-of-leader" not in out


def test_the_number_of_stall_points_needs_its_flag(sim, node):
    sim.run(f"run {node(TASKS)} --seeds 1..20 --no-shrink")


@pytest.mark.parametrize("limit, mean", [(40, 2), (290, 4)])
def test_stalls_reach_the_declared_points(sim, node, limit, mean):
    sim.search(node(TASKS | STALL_POINTS, point_limit=limit), "panic/panicked/schedule", mean)


def test_stalls_reach_no_other_points(sim, node):
    sim.run(f"run {node(TASKS | STALL_POINTS, point_limit=300)} --seeds 1..20 --no-shrink")


def test_schedules_can_be_turned_off(sim, node):
    option = node(TASKS, point_limit=0)
    sim.search(option, "panic/panicked/schedule", 2)
    sim.run(f"run {option} --seeds 1..20 --set schedules=off --no-shrink")
