"""The conditions of an entry about safety must hold for the shrunk run. This bug does not need five voters."""

import itertools
from pathlib import Path

import pytest

CAMPAIGN = "run --node hosted:P01 --nodes 5 --check promise-durable --seeds 1..6 --known known.txt"


def accept(clauses):
    Path("known.txt").write_text(f"promise-durable/* | an old bug | {clauses}\n")


@pytest.mark.parametrize("rate", ["", "rate 0/5000", "rate 5/5000", "rate 500/1000"])
def test_a_condition_that_held_by_accident_accepts_nothing(sim, rate):
    accept(f"when voters=5 | {rate}")
    text = sim.run(CAMPAIGN, 1).text
    assert "not the known finding: known.txt:1 needs 'voters=5'" in text
    assert "but its shrunk run does not" in text


def test_a_merge_keeps_that_finding(sim):
    accept("when voters=5")
    sim.run(f"{CAMPAIGN} --format json >shard.json", 1)
    sim.run("merge shard.json --known known.txt", 1)


@pytest.mark.parametrize("clauses", [
    pytest.param("when voters<=5", id="the shrunk run meets it"),
    pytest.param("when steps>=1", id="a scenario leaves out the setting")])
def test_a_known_run_passes_and_leaves_no_scenario(sim, clauses):
    accept(clauses)
    assert sim.json(CAMPAIGN).summary["known"] > 0
    assert not list(Path().rglob("*.scn"))


@pytest.mark.parametrize("rate", ["", "rate 0/5000"])
def test_no_shrink_does_not_omit_the_test(sim, rate):
    accept(f"when voters=5 | {rate}")
    assert "but its shrunk run does not" in sim.run(f"{CAMPAIGN} --no-shrink", 1).text


@pytest.mark.parametrize("conditions, status", [("voters=5", 1), ("voters<=5", 0), ("steps>=1", 0), ("voters=5 | rate 500/1000", 1)])
def test_a_merge_tests_the_conditions_as_a_campaign_does(sim, conditions, status):
    accept(f"when {conditions}")
    sim.run(CAMPAIGN.replace("--known known.txt", "--keep-going --format json >shard.json"), 1)
    assert ("but its shrunk run does not" in sim.run("merge shard.json --known known.txt", status).err) == bool(status)


@pytest.fixture
def seed(sim):
    """A snapshot clears the vote in this run, which also has a crash."""
    options = "--node ./clears_vote.so --check vote-once"
    return sim.search(options, lambda finding: "crash" in finding["circumstances"]["events"], 10)["seed"]


def test_a_merge_rejects_a_new_bug_with_the_signature_of_a_known_one(sim, seed):
    Path("known.txt").write_text("vote-once/vote-forgotten | A restart clears the vote | when any crash\n")
    campaign = f"run --node ./clears_vote.so --check vote-once --seeds {seed}..{seed + 1}"
    for shard in (1, 2):
        sim.run(f"{campaign} --keep-going --shard {shard}/2 --format json >{shard}.json", None)
    for command in (campaign, "merge 1.json 2.json"):
        result = sim.json(f"{command} --known known.txt", 1)
        assert "known-conditions" in [error["kind"] for error in result.records("error")]


def test_a_merge_is_inconclusive_if_no_shard_has_shrunk_an_accepted_run(sim):
    accept("when voters=5")
    sim.run(CAMPAIGN.replace("--known known.txt", "--keep-going --no-shrink --format json >shard.json"), 1)
    assert "known.txt:1: no shard has shrunk a run" in sim.run("merge shard.json --known known.txt", 3).err


def test_a_merge_names_the_runs_that_it_cannot_test(sim):
    accept("when voters<=5")
    sim.run(CAMPAIGN.replace("--known known.txt", "--keep-going --format json >shard.json"), 1)
    assert "by accident" in sim.run("merge shard.json --known known.txt").out


def test_a_suggested_entry_accepts_its_seed_and_its_scenario(sim):
    options = "--node ./clears_vote.so"
    for found in itertools.islice(sim.findings(options, "vote-once/vote-forgotten", 100), 4):
        finding = sim.json(f"run {options} --seeds {found['seed']}..1000", 1).finding
        Path("known.txt").write_text(finding["known_line"].replace("REASON", f"The same bug | {finding['scenario']}") + "\n")
        assert "| when " in finding["known_line"]
        assert sim.json(f"run {options} --seed {found['seed']} --known known.txt").summary["known"] == 1
