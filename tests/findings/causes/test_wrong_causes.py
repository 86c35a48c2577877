"""Compares the cause that each finding names with the line `cause:` of its mutant or wrong node. `pytest -rP` prints the table."""

import re
from collections import Counter, defaultdict

from support import ROOT, nodes
from support.header import SUFFIXES, Header

FINDINGS = 8  # Of each campaign, so that a frequent bug does not outweigh the others.
MUTANT_SEEDS = 200
SEEDS_MAX = 2000
NAMES = re.findall(r'(?m)^    {"([a-z-]+)",', (ROOT / "sim/app/output/cause_table.c").read_text())


def mutants():
    """Yields the name, the real causes, the options and the last seed of each campaign."""
    for path in sorted(ROOT.glob("fuzz/mutants/*.patch")):
        head = dict(re.findall(r"(?m)^([\w.-]+): (.*)", path.read_text().partition("\n---")[0]))
        name, profile = head["id"], head.get("profile", "swarm").split()[0]
        for node in [f"mutant:{name}"] if "node.h-only" in head else [f"hosted:{name} --level {level}" for level in (2, 3)]:
            yield name, head["cause"].split(), f"--node {node} --profile {profile}", MUTANT_SEEDS


def wrong_nodes(sim):
    """The same for the first failing campaign of each node that is no mutant."""
    for path in sorted(file for topic in ROOT.glob("tests/*/*/TOPIC") for file in topic.parent.iterdir() if file.suffix in SUFFIXES):
        header = Header(path)
        campaign = next((campaign for campaign in header.campaigns if campaign.verdict != "passes"), None)
        if campaign is None or header.fields["base"].startswith(("hosted:", "mutant:")):
            continue
        assert "cause" in header.fields, f"{path}: expected a line 'cause:'"
        nodes.build(path, sim.work / "wrong.so", [])
        yield path.stem, header.fields["cause"].split(), f"--node ./wrong.so {campaign.options}", min(FINDINGS * campaign.seeds, SEEDS_MAX)


def first_findings(sim, options, last):
    """Only the first finding of a campaign is sure to be repeated with an observer, as one is that the terminal shows."""
    findings, seed = [], 1
    while len(findings) < FINDINGS and seed <= last:
        result = sim.json(f"run {options} --seeds {seed}..{last} -j 1 --no-shrink", None)
        assert result.status in (0, 1, 3), result.text
        if not result.findings:
            break
        findings.append(result.finding)
        seed = result.finding["seed"] + 1
    return findings


def test_no_cause_is_wrong_in_more_than_a_tenth_of_its_findings(sim, capsys):
    named, wrong = Counter(), defaultdict(list)
    for campaigns in mutants(), wrong_nodes(sim):
        for name, causes, options, last in campaigns:
            assert set(causes) <= {*NAMES, "other"}, f"{name} states an unknown cause"
            for finding in first_findings(sim, options, last):
                named[finding["cause"]] += 1
                if finding["cause"] not in (*causes, None):
                    wrong[finding["cause"]].append(f"{name} (seed {finding['seed']})")
            capsys.readouterr()
    print(f"{named.total()} findings, {named[None]} without a cause")
    for name in NAMES:
        print(f"{name}: {len(wrong[name])} of {named[name]} wrong", *wrong[name], sep="; ")
    assert [name for name in NAMES if 10 * len(wrong[name]) > named[name]] == []
