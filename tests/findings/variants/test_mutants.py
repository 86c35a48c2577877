"""The variants of the findings of mutants."""

import pytest


@pytest.mark.parametrize("options, pattern, mean", [
    ("--node hosted:RD01 --check read-quorum", "read-quorum/leader-not-confirmed@replies-missing", 2),
    ("--node hosted:RD09 --check linearizable-reads --nodes 1", "linearizable-reads/stale-read@only-voter", 20),
    ("--node hosted:C15 --check commit-quorum", "commit-quorum/too-few-copies@not-synced", 4),
])
def test_the_line_for_known_findings_has_the_variant(sim, options, pattern, mean):
    seed = sim.search(options, pattern, mean)["seed"]
    assert f"--known file: {pattern} | REASON" in sim.run(f"run {options} --seed {seed} --no-shrink -v", 1).out


def test_a_stale_read_at_a_new_leader_has_its_own_variant(sim):
    result = sim.json('replay "$ROOT/fuzz/mutants/scenarios/RD09.scn" --node hosted:RD09 --expect pass', 1)
    assert result.records("scenario")[0]["variant"] == "new-leader"


def test_the_variants_are_listed(sim):
    out = sim.run("list variants").out
    for text in ("@blocked-in-CALL", "linearizable-reads/stale-read", "@only-voter"):
        assert text in out
