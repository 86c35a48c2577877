"""Neither another option nor a shared signature excuses a new bug."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from support.simulator import Record, Result, Simulator


def new_rows(result: Result) -> list[Record]:
    return [row for row in result.summary["base"]["signatures"] if row["status"] == "new"]


def test_a_bug_under_an_option_does_not_excuse_it_under_the_default(sim: Simulator) -> None:
    result = sim.json("run --node ./inverted_option.so --base ./optional_sync.so --seeds 1..199", 1)
    row = new_rows(result)[0]
    assert row["only_base"] > 0 and row["default_options"]["only_base"] == 0
    assert "set option" not in Path(row["scenario"]).read_text()


def test_a_scenario_keeps_the_option_that_protects_the_base(sim: Simulator) -> None:
    result = sim.json("run --node ./ignored_option.so --base ./strict_option.so --seeds 1..199", 1)
    row = new_rows(result)[0]
    assert row["signature"] == "commit-quorum/old-term-entry" and row["both"] > 0 and row["base_fails"] == 0
    assert "set option strict-commit 1" in Path(row["scenario"]).read_text()


def seeds_of_the_second_bug(sim: Simulator, node: str, base: str) -> Iterator[int]:
    for finding in sim.findings(f"--node {node}", "leader-completeness/vote-for-stale-log", 3000):
        if sim.run(f"run --node {base} --seed {finding['seed']} --no-shrink --out other", None).status == 0:
            yield finding["seed"]


@pytest.mark.parametrize("node, base", [("./second_rare_vote.so", "./rare_vote.so"), ("./moved_second.so", "./moved_base.so")],
                         ids=["same timing", "another timing"])
def test_one_short_scenario_reveals_a_second_rare_bug(sim: Simulator, node: str, base: str) -> None:
    seed = next(seeds_of_the_second_bug(sim, node, base))
    result = sim.json(f"run --node {node} --base {base} --seeds {seed}..{seed + 50}", 1)
    assert new_rows(result)[0]["rule"] == 2
    sim.run(f"replay {result.finding['scenario']} --node {node} --expect pass", 1)


def test_harm_by_an_old_bug_is_not_called_ignored(sim: Simulator) -> None:
    out = sim.run("run --node hosted:RD01 --base hosted:RD01 --seeds 1..80").out
    assert "they saw wrong results of old findings" in " ".join(out.split())
    assert "ignored" not in out


def test_a_safety_bug_that_the_base_never_shows_needs_one_seed(sim: Simulator) -> None:
    options = "--node ./skipped_entry.so --profile warm-up"
    seed = sim.search(options, "state-machine-safety/*", 2)["seed"]
    assert new_rows(sim.json(f"run {options} --base ./template.so --seed {seed}", 1))[0]["only_node"] == 1


def test_a_fix_that_reaches_an_old_bug_of_availability_more_often_passes(sim: Simulator) -> None:
    out = " ".join(sim.run("run --node ./retry_fixed.so --base ./retry_base.so --seeds 1..199 --profile mixed").out.split())
    assert " 0 new, 0 undecided, 1 fixed" in out and "lacks" not in out


def test_a_rare_bug_that_a_change_has_only_moved_is_not_called_fixed(sim: Simulator) -> None:
    node = sim.build("rare_abort", "retimed.so", "-UIS_RETIMED -DIS_RETIMED=1")
    seeds = (finding["seed"] for finding in sim.findings("--node ./rare_abort.so", "aborted/*", 3000))
    seed = next(seed for seed in seeds if sim.run(f"run --node {node} --seed {seed} --no-shrink", None).status == 0)
    job = f"run --node {node} --base ./rare_abort.so --seed {seed}"
    assert "0 fixed, 0 old, 1 not seen in the new build" in " ".join(sim.run(f"{job} --junit job.xml").out.split())
    junit = (sim.work / "job.xml").read_text()
    assert '<skipped message="not seen in the new build' in junit and "raftsim.fixed" not in junit
    for result in (sim.run(f"{job} --format json | tee job.json"), sim.json("merge job.json")):
        assert [row["status"] for row in result.summary["base"]["signatures"]] == ["not-seen"]


def test_a_bug_that_another_one_precedes_is_not_called_fixed(sim: Simulator) -> None:
    sim.build("panics_if", "old.so", "-UCONDITION -DCONDITION=1")
    sim.build("panics_if", "new.so", "-UCONDITION -DCONDITION=1 -UIS_OTHER -DIS_OTHER=1")
    options = "--base ./old.so --nodes 1 --steps 20 --profile calm --seeds 1..20"
    for node, status, expected in (("template", 0, "fixed"), ("new", 1, "not-seen")):
        rows = sim.json(f"run --node ./{node}.so {options}", status).summary["base"]["signatures"]
        assert [row["status"] for row in rows if row["only_base"] == 20] == [expected]
