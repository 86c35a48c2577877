"""A bug that only the adversary's seeds meet counts against the rate of its entry."""

import json
from pathlib import Path

import pytest

OPTIONS = "--steps 100 --check promise-durable"


@pytest.fixture
def merge(sim):
    """Merges a campaign with the given rate. Of the runs that its entry has accepted, only those of the adversary are kept."""
    def run(rate, status, options=""):
        Path("known.txt").write_text(f"promise-durable/* | an old bug | rate {rate} {OPTIONS}\n")
        summary = sim.json(f"run --node hosted:P01 {OPTIONS} --seeds 1..100 --no-shrink --known known.txt", None).summary
        entry = summary["known_entries"]["promise-durable/*"]
        entry["runs"] = summary["known"] = entry["unrated_runs"]
        Path("shard.json").write_text(json.dumps(summary, separators=(",", ":")) + "\n")
        return sim.run(f"merge shard.json {options}", status).text
    return run


def test_an_excess_fails(merge):
    assert "of 100 runs, but its rate 1/5000 predicts" in merge("1/5000 with-adversary", 3)


def test_a_rate_that_covers_them_is_silent(merge):
    assert "rate" not in merge("2000/5000 with-adversary", 0)


def test_a_rate_of_0_without_the_adversary_warns(merge):
    assert "although its rate is 0/5000" in merge("0/5000", 0)
    merge("0/5000", 3, "--warnings-as-errors")


def test_another_such_rate_asks_to_be_measured_again(merge):
    assert "measure again with --update-rates" in merge("1/5000", 0, "--warnings-as-errors")
