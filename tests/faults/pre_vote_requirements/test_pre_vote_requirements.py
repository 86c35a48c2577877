"""Campaigns and conformance tests keep the requirements."""

import re
from pathlib import Path

import pytest


@pytest.mark.parametrize("node, seeds, text", [("equal", 200, ", pre-vote equal"), ("always", 50, ", pre-vote on")])
def test_a_campaign_passes_and_names_the_requirement(sim, node, seeds, text):
    assert text in sim.run(f"run --node ./{node}.so --seeds 1..{seeds}").text


def test_equal_pre_vote_is_on_in_some_runs_and_off_in_others(sim):
    def has_pre_vote(seed):
        sim.run(f"run --node ./equal.so --seed {seed} --steps 10 --export run.scn")
        return "\nset pre-vote on" in Path("run.scn").read_text()

    assert any(map(has_pre_vote, range(1, 41)))
    assert not all(map(has_pre_vote, range(1, 41)))


def test_the_conformance_tests_take_the_requirement_for_the_capability(sim):
    assert not re.search("needs pre-vote|without pre-vote|HOST_PRE_VOTE", sim.run("check-node ./always.so").out)


def test_the_known_bugs_take_the_requirement_for_the_capability(sim):
    assert not re.search("needs pre-vote|without pre-vote", sim.run("check-node --known-bugs ./always.so").out)
