"""The conditions of an entry about safety must hold for the shrunk run. This bug does not need five voters."""

from pathlib import Path

import pytest

CAMPAIGN = "run --node hosted:P01 --nodes 5 --check promise-durable --seeds 1..6 --known known.txt"


def accept(clauses):
    Path("known.txt").write_text(f"promise-durable/* | an old bug | {clauses}\n")


@pytest.mark.parametrize("rate", ["", "rate 0/5000", "rate 5/5000"])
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
    pytest.param("when steps>=1", id="a scenario leaves out the setting"),
    pytest.param("when voters=5 | rate 500/1000", id="a frequent entry")])
def test_a_known_run_passes_and_leaves_no_scenario(sim, clauses):
    accept(clauses)
    assert sim.json(CAMPAIGN).summary["known"] > 0
    assert not list(Path().rglob("*.scn"))


def test_no_shrink_reports_the_omitted_test(sim):
    accept("when voters=5")
    assert "may have met the conditions of line 1 (seed " in sim.run(f"{CAMPAIGN} --no-shrink").text
