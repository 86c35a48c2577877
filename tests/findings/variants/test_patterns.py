"""The node of refuses.patch stalls with one signature and two variants."""

import pytest

OPTIONS = "--node ./refuses.so --nodes 3..4 --profile calm --steps 30"
STALL = "progress/not-converged/clients"
BLOCKED, REFUSED = "blocked-in-Log.apply-x-", "requests-refused"

# The variants that each pattern leaves. A wildcard stands for any text, in each part of a signature.
REMAINING = {
    STALL: set(),
    "progress/*/clients": set(),
    "progress/*clients*": set(),
    "progress/not-*@*": set(),
    f"{STALL}@blocked-in-Log.*": {REFUSED},
    f"progress/*@{REFUSED}": {BLOCKED},
}


@pytest.fixture
def campaign(sim):
    """A short campaign that has both variants."""
    last = max(sim.search(OPTIONS, f"{STALL}@{variant}", mean=3)["seed"] for variant in (BLOCKED, REFUSED))
    return f"run {OPTIONS} --seeds 1..{last + 2}"


def test_the_first_finding_of_each_variant_shrinks_to_that_variant(sim, campaign):
    findings = sim.json(f"{campaign} --keep-going", 3).findings
    assert {(f["signature"], f["nodes"], f["variant"]) for f in findings} == {(STALL, 3, REFUSED), (STALL, 4, BLOCKED)}
    for variant in (BLOCKED, REFUSED):
        first = next(finding for finding in findings if finding["variant"] == variant)
        assert sim.json(f"replay {first['scenario']} --expect pass", 3).records("scenario")[0]["variant"] == variant


def test_run_and_merge_accept_the_variants_that_a_pattern_matches(sim, campaign):
    count = len(sim.run(f"{campaign} --keep-going --no-shrink --format json | tee shard.json", 3).findings)
    is_inconclusive = count >= 10  # No run passes.
    for pattern, remaining in REMAINING.items():
        (sim.work / "known.txt").write_text(f"{pattern} | A test\n")
        for command in (f"{campaign} --no-shrink", "merge shard.json"):
            result = sim.json(f"{command} --known known.txt", 3 if remaining or is_inconclusive else 0)
            assert {finding["variant"] for finding in result.findings} == remaining, pattern
            assert remaining or result.summary["known"] == count, pattern


@pytest.mark.parametrize("pattern", [f"{STALL}@refused", "read-quorum/*@blocked-in-f", "monotonic/term-decreased@*"])
def test_a_variant_that_the_message_lacks_is_rejected(sim, pattern):
    (sim.work / "known.txt").write_text(f"{pattern} | A test\n")
    result = sim.run(f"run {OPTIONS} --known known.txt", 2)
    [error] = result.err.splitlines()
    assert "the message has no such variant; see 'raftsim list variants'" in error
    assert not result.out
