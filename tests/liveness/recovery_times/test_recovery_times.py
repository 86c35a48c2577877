"""Recovery times are reported for one campaign, and compared between two builds."""

import re
from pathlib import Path

import pytest

CORE = "run --node hosted:raft --steps 200"
SLOWER = "run --node ./slow.so --base ./usual.so --seeds 1..200 --steps 200"


def write_shards(sim, command):
    for shard in (1, 2):
        sim.run(f"{command} --shard {shard}/2 --format json >{shard}.json")


def test_a_campaign_prints_the_median_and_the_worst_time(sim):
    assert re.search(r"(?m)^recovery, in election timeouts: median [\d.]+, worst [\d.]+ \(seed \d+\)$",
                     sim.run(f"{CORE} --seeds 1..100").out)


def test_the_distribution_is_consistent_however_the_seeds_are_divided(sim):
    recovery = sim.json(f"{CORE} --seeds 1..100 -j 1").summary["recovery"]
    times, counts = zip(*recovery["distribution"])
    assert recovery["runs"] == sum(counts) == 100
    assert 0 < recovery["median"] < recovery["worst"]
    assert times[-1] <= recovery["worst"] <= 1.125 * times[-1]

    assert sim.json(f"{CORE} --seeds 1..100 -j 3").summary["recovery"] == recovery
    assert sim.json(f"{CORE} --seed {recovery['worst_seed']}").summary["recovery"]["worst"] == recovery["worst"]
    write_shards(sim, f"{CORE} --seeds 1..100")
    assert sim.json("merge 1.json 2.json").summary["recovery"] == recovery


def test_a_merge_rejects_a_malformed_distribution(sim):
    write_shards(sim, f"{CORE} --seeds 1..4")
    Path("broken.json").write_text(Path("2.json").read_text().replace('"distribution":[[', '"distribution":[["x",'))
    sim.run("merge 1.json broken.json", 2)


def test_a_run_that_fails_has_not_recovered(sim):
    seed = sim.search("--node hosted:P01", "promise-durable/*", 2)["seed"]
    assert sim.json(f"run --node hosted:P01 --seed {seed} --no-shrink", 1).summary.get("recovery") is None


def test_a_slower_build_gets_a_warning_with_a_scenario(sim):
    result = sim.run(SLOWER)
    assert "base ./usual.so, 200 seeds" in result.text
    assert re.search(r"(?m)^warning: recovery has become much slower: 50 % of the runs need at least [\d.]+ election timeouts, "
                     r"against [\d.]+ in the base; .*; see .*\.scn$", result.out)
    sim.run("replay raftsim-out/*-slow-recovery.scn")


def test_the_warning_can_be_an_error(sim):
    assert [error["kind"] for error in sim.json(f"{SLOWER} --warnings-as-errors", 3).records("error")] == ["slow-recovery"]


def test_a_merge_has_the_warning(sim):
    write_shards(sim, SLOWER)
    assert "recovery has become much slower" in sim.run("merge 1.json 2.json").text


@pytest.mark.parametrize("node, base", [("usual", "slow"), ("shorter", "usual"), ("longer", "usual"),
                                        *(pytest.param("usual", base, marks=pytest.mark.full) for base in ("usual", "shorter", "longer"))])
def test_a_faster_build_or_other_timeouts_get_no_warning(sim, node, base):
    result = sim.json(f"run --node ./{node}.so --base ./{base}.so --seeds 1..200 --steps 200")
    assert "slow-recovery" not in [warning["kind"] for warning in result.records("warning")]
