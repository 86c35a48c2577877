"""Campaigns report the opt-in faults that are off, and inject the declared ones."""

import re
from pathlib import Path


def breaks_a_rule(finding):
    return finding["kind"] in ("violation", "suspect")


def test_the_summary_lists_the_faults_that_are_off(sim):
    summary = sim.json("run --node ./default_faults.so --seed 1 --set garbage=on").summary
    assert summary["faults_off"] == ["strict-names", "file-errors", "file-corruption"]


def test_the_built_in_core_has_no_such_list(sim):
    result = sim.json("run --seed 1 --level 2")
    assert "faults_off" not in result.summary
    Path("core.json").write_text(result.out)
    assert "faults that are off" not in sim.run("merge -v core.json").out


def test_a_merge_keeps_the_list(sim):
    for shard in (1, 2):
        sim.run(f"run --node ./template.so --seeds 1..4 --shard {shard}/2 --set garbage=off --keep-going --format json >{shard}.json")
    assert sim.json("merge 1.json 2.json").summary["faults_off"] == ["garbage", "file-corruption"]
    assert "faults that are off: garbage, file-corruption (" in sim.run("merge -v 1.json 2.json").text


def test_all_runs_have_strict_names_and_some_have_file_errors(sim):
    for seed in range(1, 31):
        sim.run(f"run --node ./template.so --seed {seed} --profile crashy --steps 400 --export run-{seed}.scn")
    sim.run("replay run-*.scn --node ./template.so")
    scenarios = [path.read_text() for path in sim.work.glob("run-*.scn")]
    assert sum("set strict-names on" in scenario for scenario in scenarios) == 30
    assert 3 <= sum("set file-errors on" in scenario for scenario in scenarios) <= 27  # Half of them on average.


def test_writes_fail_by_default(sim):
    scenario = sim.shrink("--node ./reuses_index.so", breaks_a_rule, 111)
    assert re.search(r"disk n\d (fail write|full)", scenario.read_text())
    sim.run("replay raftsim-out/*.run", 1)


def test_reads_fail_by_default(sim):
    assert re.search(r"disk n\d fail read", sim.shrink("--node ./ignores_read_error.so", breaks_a_rule, 48).read_text())


def test_a_node_that_declares_all_faults_gets_corruption(sim):
    seed = sim.search("--node ./corruptible.so", breaks_a_rule, 19)["seed"]
    assert "faults that are off" not in sim.run(f"run --node ./corruptible.so --seeds {seed}..{seed} --out found -v", 1).out
    [scenario] = Path("found").glob("*.scn")
    assert re.search(r"corrupt n\d sector", scenario.read_text())


def test_an_error_that_was_not_injected_is_a_finding(sim):
    sim.search("--node ./inventing.so", lambda finding: "cannot invent" in finding["text"], 2)
