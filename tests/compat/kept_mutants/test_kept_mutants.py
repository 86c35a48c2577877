"""Each archive has what `keep` of that release has saved for its hosted mutants, in 0.7.0 for those up to RD11.
Never edit or regenerate one."""

from pathlib import Path

import pytest


def outcomes(sim, options, status):
    return {Path(record["file"]).stem: record for record in sim.json(f"replay kept {options}", status).records("scenario")}


@pytest.mark.parametrize("version, count, outdated", [
    ("0.5.0", 81, {"C01", "C15", "PV3"}),
    ("0.6.0", 88, set()),
    ("0.7.0", 68, {"C01", "C05"}),  # Both end at a commit by two of four voters, which is safe.
])
def test_each_fails_or_says_why_it_cannot(sim, version, count, outdated):
    sim.shell(f"tar -xzf {version}.tar.gz")
    with_bug = outcomes(sim, "", 1)
    failures = ("violation", "suspect", "stalled", "aborted")
    assert {name for name, record in with_bug.items() if record["outcome"] not in failures} == outdated
    assert all(with_bug[name]["outcome"] == "undecided" and ", but since 0." in with_bug[name]["text"] for name in outdated)
    assert [record["outcome"] for record in outcomes(sim, "--node hosted:raft", 0).values()] == ["held"] * count


def test_a_removed_rule_leaves_its_test_undecided(sim):
    assert "has removed the rule" in sim.run("replay unelected.scn --node ./follows_candidate.so", 3).out
    sim.run("replay unelected.scn --node ./template.so")
