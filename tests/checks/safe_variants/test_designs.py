"""The headers of the nodes say that each design passes with its variants ignored."""

import re

import pytest

from support.simulator import Simulator

CLEARED = "vote-once/vote-forgotten@winner-has-entry"
ELECTED = "promise-durable/elected-by-volatile-votes@winner-has-entry"
MATCH = "match-truth/match-not-durable@starts-at-commit"
SUCCESSOR = "transfer/unexpected-election@other-successor"
IGNORED = " ".join(f"--ignore {variant}" for variant in (CLEARED, ELECTED, MATCH, SUCCESSOR))


@pytest.mark.parametrize("node, signature, mean", [
    ("winner_has_no_entry", "vote-once/vote-forgotten", 1),
    ("voter_does_not_save", "promise-durable/elected-by-volatile-votes", 2),
    ("match_at_last", "match-truth/match-not-durable", 3),
    ("abdicates", "transfer/unexpected-election", 30),
])
def test_a_bug_with_the_same_signature_still_fails(sim: Simulator, node: str, signature: str, mean: int) -> None:
    assert sim.search(f"--node ./{node}.so {IGNORED}", signature, mean)


@pytest.mark.parametrize("options, variant, mean", [
    ("--node ./winner_clears_vote.so", CLEARED, 1),
    (f"--node ./winner_clears_vote.so --ignore {CLEARED}", ELECTED, 2),
    ("--node ./match_at_commit.so", MATCH, 2),
    ("--node ./own_successor.so", SUCCESSOR, 30),
])
def test_a_finding_offers_its_variant_and_calls_no_step_unsafe(sim: Simulator, options: str, variant: str, mean: int) -> None:
    seed = sim.search(options, variant, mean)["seed"]
    finding = sim.run(f"run {options} --no-shrink --seed {seed} --check all,{variant.partition('/')[0]}", 1).out
    assert "  observed: " in finding
    for text in (finding, sim.run(f"explain {variant}").out):
        assert re.findall(r"run with --ignore (\S+)", text) == [variant]
        assert "unsafe" not in text


@pytest.mark.parametrize("node, variant, former, mean", [
    ("match_at_commit", MATCH, "match-truth/match-not-durable@never-stored", 2),
    ("own_successor", SUCCESSOR, "transfer/unexpected-election@before-target-election", 30),
])
def test_the_former_variant_still_matches(sim: Simulator, node: str, variant: str, former: str, mean: int) -> None:
    run = f"run --node ./{node}.so --seed {sim.search(f'--node ./{node}.so', variant, mean)['seed']}"
    (sim.work / "known.txt").write_text(f"{former} | A test\n")
    assert sim.json(f"{run} --known known.txt").summary["known"] == 1
    sim.run(f"{run} --ignore {former}")
