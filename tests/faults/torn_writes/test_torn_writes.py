"""Each shrunk scenario has the fault that its bug needs."""

import itertools
import re
from pathlib import Path

import pytest

from support.simulator import BUDGET_FACTOR


def shrinks_to(sim, options, condition, mean, pattern):
    """Returns a shrunk scenario that matches. Other faults can have the same effect, so it tries up to ten findings."""
    for found in itertools.islice(sim.findings(options, condition, BUDGET_FACTOR * mean), 10):
        path = Path(sim.json(f"run {options} --seed {found['seed']}", 1).finding["scenario"])
        sim.still_fails(path)
        if re.search(pattern, path.read_text(), re.DOTALL):
            return path.read_text()
    pytest.fail(f"no shrunk scenario matches {pattern}")


def test_the_correct_log_survives_many_torn_writes(sim):
    summary = sim.json("run --node ./correct.so --seeds 1..200 --profile crashy --coverage").summary
    assert summary["sometimes"]["torn write in a crash"] > 100


def test_runs_with_garbage_replay_as_scenarios(sim):
    has_garbage = False
    for seed in range(1, 61):
        sim.run(f"run --node ./correct.so --seed {seed} --profile crashy --set garbage=on --export {seed}.scn")
        sim.run(f"replay {seed}.scn --node ./correct.so")
        has_garbage |= bool(re.search(r"tear n\d write \d+ sector \d+ garbage", Path(f"{seed}.scn").read_text()))
        if has_garbage and seed >= 6:
            break
    assert has_garbage


def test_a_torn_write_names_the_lost_bytes(sim):
    scenario = shrinks_to(sim, "--node ./intolerant.so", "panic/*", 6, r"tear n\d write \d+")
    assert re.search(r"# .*loses \d+ writes? \(wal bytes \d+\.\.\d+", scenario)
    assert "torn writes" in scenario


def test_a_power_loss_cuts_a_write_short(sim):
    shrinks_to(sim, "--node ./whole_records.so", "aborted/*", 15, r"tear n\d write (\d+|in progress) from sector \d+")


def test_a_kill_cuts_a_write_short_and_the_correct_log_survives_that(sim):
    def has_no_full_disk(finding):
        return "disk-error" not in finding["circumstances"]["events"]

    options = "--node ./kills_and_errors.so --profile crashy"
    scenario = shrinks_to(sim, options, has_no_full_disk, 41, r"tear n\d write in progress from sector \d+")
    assert "rules out" not in scenario
    Path("kill.scn").write_text(re.sub(r"(?m)^expect.*", "", scenario))
    assert "of the write in progress" in sim.run("replay kill.scn --node ./survives_kills.so --trace").text


def test_the_power_fails_within_a_compaction(sim):
    """Only about one default seed in 1,500 does that."""
    options = "--node ./renames_first.so --profile crashy --set compact-after=2 --check committed-durability"
    shrinks_to(sim, options, "committed-durability/*", 217, r"tear n\d write")


def test_a_kill_leaves_writes_unsynced(sim):
    shrinks_to(sim, "--node ./trusting.so", "commit-quorum/*", 166, "still unsynced")


def test_an_unsynced_mark_of_the_core_needs_a_kill_and_then_a_power_loss(sim):
    pattern = r"set disk files.*interrupt n\d write \d kill.*interrupt n\d write \d power-loss"
    shrinks_to(sim, "--node mutant:ST09", "recovery/*", 776, pattern)
