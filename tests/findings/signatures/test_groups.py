"""Two messages of one check are two groups of findings."""

SIGNATURES = ["contract/apply-beyond-commit", "contract/term-jump"]  # Each occurs in more than one of three seeds.


def test_run_and_merge_shrink_one_finding_of_each_signature(sim):
    findings = sim.run("run --node ./two_bugs.so --seeds 1..30 --nodes 3 --keep-going --format json | tee shard.json", 1).findings
    assert {finding["signature"] for finding in findings} == set(SIGNATURES)
    assert sorted(finding["signature"] for finding in findings if finding.get("scenario")) == SIGNATURES
    merged = sim.run("merge shard.json --out merged", 1).out
    assert all(signature in merged for signature in SIGNATURES)
    replays = sim.json("replay merged/merged-contract.scn merged/merged-contract-*.scn --node ./two_bugs.so --expect pass", 1)
    assert sorted(record["signature"] for record in replays.records("scenario")) == SIGNATURES
