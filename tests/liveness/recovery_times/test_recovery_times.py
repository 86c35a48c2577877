"""Recovery times are reported for one campaign."""

import re
from pathlib import Path

import pytest

CORE = "run --node hosted:raft --steps 200"


def write_shards(sim, command):
    for shard in (1, 2):
        sim.run(f"{command} --shard {shard}/2 --format json >{shard}.json")


def test_a_campaign_prints_the_median_and_the_worst_time(sim):
    assert re.search(r"(?m)^recovery \(for information\): median [\d.]+, worst [\d.]+ election timeouts \(seed \d+\)$",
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


@pytest.mark.parametrize("level", [0, 1, 2])
def test_the_delays_of_a_slow_client_do_not_count(sim, level):
    options = f"--level {level} --profile calm --nodes 3 --set client=3s --seeds 1..40"
    assert sim.json(f"{CORE} {options}").summary["recovery"]["median"] < 1


def test_the_time_in_which_a_leader_refuses_commands_counts(sim):
    assert sim.json("run --node ./slow_leader.so --profile calm --nodes 3 --steps 20 --seeds 1..40").summary["recovery"]["median"] > 10
