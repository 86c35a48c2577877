"""Known and old findings add nothing to what a campaign claims, and a campaign that they empty does not pass."""

import json
from pathlib import Path

import pytest

THREE_BUGS = "run --node ./three_bugs.so"
FREQUENT = "run --node hosted:P07 --check vote-once,log-matching --seeds 1..40 --no-shrink"


def accept(*patterns):
    Path("known.txt").write_text("".join(f"{pattern} | A known bug\n" for pattern in patterns))


def held(result):
    return {claim["property"]: claim["cases"] for claim in result.summary["held"]}


def reasons(result):
    return {claim["property"]: claim["reason"] for claim in result.summary["not_checked"]}


def run_shards(sim, campaign, status):
    for shard in (1, 2):
        sim.run(f"{campaign} --shard {shard}/2 --format json >{shard}.json", status)


@pytest.mark.parametrize("options", ["--seeds 1..300", "--seeds 1..100 --nodes 3", "--nodes 3 --profile calm --time 1s"])
def test_known_findings_that_leave_hardly_a_passed_run_are_inconclusive(sim, options):
    checks = "promise-durable commit-quorum election-safety vote-once leader-completeness log-matching state-machine-safety"
    accept(*(f"{check}/*" for check in checks.split()))
    result = sim.json(f"{THREE_BUGS} {options} --known known.txt", 3)
    assert [error["kind"] for error in result.records("error")] == ["inconclusive"]
    assert held(result) == {}


def test_shards_leave_that_share_to_the_merge(sim):
    accept("promise-durable/*")
    campaign = f"{THREE_BUGS} --seeds 1..20 --nodes 3 --profile calm --no-shrink"
    run_shards(sim, f"{campaign} --known known.txt", 0)
    assert "20 of 20 runs ended at a known finding" in sim.run("merge 1.json 2.json", 3).err
    run_shards(sim, f"{campaign} --keep-going", 1)
    assert "20 of 20 runs ended at a known finding" in sim.run("merge 1.json 2.json --known known.txt", 3).err


@pytest.mark.parametrize("seeds, strict_status, status", [(1, 0, 0), (9, 3, 0), (10, 3, 3)])
def test_a_few_seeds_may_all_reproduce_a_known_finding(sim, seeds, strict_status, status):
    accept("promise-durable/*")
    campaign = f"{THREE_BUGS} --seeds 1..{seeds} --nodes 3 --profile calm --known known.txt"
    assert held(sim.json(campaign, status)) == {}
    sim.run(f"{campaign} --warnings-as-errors", strict_status)


def test_only_the_runs_that_passed_count(sim):
    accept("vote-once/*")
    failed = {finding["seed"] for finding in sim.json(f"{FREQUENT} --keep-going", 1).findings}
    assert failed
    cases = sum(held(sim.json(f"{FREQUENT} --seed {seed}")).get("log matching", 0) for seed in set(range(1, 41)) - failed)
    assert held(sim.json(f"{FREQUENT} --known known.txt")) == {"log matching": cases}
    assert held(sim.json(f"{FREQUENT.replace('--no-shrink', '--base hosted:P07')}")) == {"log matching": cases}
    run_shards(sim, f"{FREQUENT} --keep-going", None)
    assert held(sim.json("merge 1.json 2.json --known known.txt")) == {"log matching": cases}


def test_an_earlier_shard_with_other_runs_than_passed_ones_supports_no_claim(sim):
    accept("vote-once/*")
    summary = sim.json(f"{FREQUENT} --known known.txt").summary
    del summary["passed_cases"]
    Path("shard.json").write_text(json.dumps(summary, separators=(",", ":")) + "\n")
    result = sim.json("merge shard.json")
    assert held(result) == {}
    assert reasons(result)["log matching"] == "a shard did not count its cases"


def test_a_property_that_an_old_finding_violates_has_not_held(sim):
    job = "run --node ./any_vote.so --base ./any_vote.so --seeds 1..100"
    for result in (sim.run(f"{job} --format json | tee job.json"), sim.json("merge job.json")):
        assert reasons(result)["election safety"] == "a known finding occurred"
        assert "leader append-only" in held(result)


def test_nor_has_one_that_only_the_scenario_of_an_entry_violates(sim):
    options = "--node ./any_vote.so --check election-safety"
    scenario = sim.shrink(options, "election-safety/two-leaders", 5)
    Path("known.txt").write_text(f"election-safety/* | A known bug | {scenario}\n")
    campaign = f"run {options} --seeds 1..2 --nodes 1 --known known.txt"
    for result in (sim.run(f"{campaign} --format json | tee shard.json"), sim.json("merge shard.json")):
        assert result.summary["known"] == 0
        assert reasons(result)["election safety"] == "a known finding occurred"
