"""The report of a campaign prefers a run with a witness."""

import re

LOST = r"(?m)^  unconfirmed consequence: n\d.* could now elect n\d+, which lacks entry \d+ \(.*\), so that committed write can be lost$"


def has_no_witness(finding):
    return finding.get("witness") is False


def test_a_finding_without_a_witness_says_so(sim):
    assert sim.search("--node hosted:C01", has_no_witness, mean=4)["evidence"][-1]["text"].startswith("consequence: none in this run")


def test_a_later_seed_with_a_witness_is_shrunk_instead(sim):
    """Findings of this mutant with and without a witness are both common."""
    options = "--node hosted:C15 --nodes 3 --check commit-quorum"

    def names_later_seed(finding):
        """The shrinker may also take a shorter run with the settings of that seed, and then writes another comment."""
        shrunk = sim.json(f"run {options} --seed {finding['seed']} --out candidates", 1).finding
        return "in which this finding has a witness" in (sim.work / shrunk["scenario"]).read_text()

    seed = sim.search(options, lambda finding: has_no_witness(finding) and names_later_seed(finding), mean=30)["seed"]
    out = sim.run(f"run {options} --seeds {seed}..{seed + 50} --out serial -j 1", 1).out
    assert re.search(LOST, out)
    assert "early warning" not in out
    [scenario] = sim.work.glob("serial/*.scn")
    assert "can be lost" in scenario.with_suffix(".html").read_text()
    assert re.search(LOST, sim.run(f"replay {scenario} --expect pass", 1).out)

    assert f"first found in: seed {seed}," in sim.run(f"run {options} --seeds {seed}..{seed + 50} --out parallel -j 2 -v", 1).out
    assert (sim.work / "parallel" / scenario.name).read_text() == scenario.read_text()
