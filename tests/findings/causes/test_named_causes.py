"""Compares the cause that each finding names with the line `cause:` of its mutant or wrong node. `pytest -rP` prints the table."""

import re
from collections import Counter, defaultdict

import pytest

from support import ROOT, nodes
from support.header import SUFFIXES, Header
from support.simulator import Simulator, with_named_checks

FINDINGS = 8  # Of each campaign, so that a frequent bug does not outweigh the others.
MUTANT_SEEDS = 40  # At each level. The scenarios cover the rarer mutants.
SEEDS_MAX = 150
TABLE = "".join(table.read_text() for table in ROOT.glob("sim/**/*_causes.def"))
TEXTS = {name: re.sub(r'"\s+"', "", text) for name, text in re.findall(r'(?ms)^NAMED_CAUSE\("([a-z-]+)",\s+"(.*?)",$', TABLE)}
HEADS = [dict(re.findall(r"(?m)^([\w.-]+): (.*)", path.read_text().partition("\n---")[0]))
         for path in sorted(ROOT.glob("fuzz/mutants/*.patch"))]

# A node and its scenario, for each cause that no scenario of a mutant shows.
EXAMPLES = {
    "batched-entry": ("../adapter_mistakes/batch.patch", "../adapter_mistakes/batch.scn"),
    "carried-vote": ("../cited_causes/carried_vote.patch", "../cited_causes/carried_vote.scn"),
    "counted-non-voter": ("counts_learners.patch", "counted-non-voter.scn"),
    "counted-rejection": ("../../faults/short_windows/counts_rejection.patch", "counted-rejection.scn"),
    "early-change": ("hosted:M01", "early-change.scn"),
    "entry-members": ("../adapter_mistakes/other_members.patch", "../adapter_mistakes/other_members.scn"),
    "ignored-error": ("../cited_faults/ignores_errors.patch", "../cited_faults/ignores_errors.scn"),
    "kept-match": ("hosted:R17", "kept-match.scn"),
    "kept-role": ("../../checks/wrong_nodes/leader_takes_term.patch", "kept-role.scn"),
    "kept-suffix": ("keeps_suffix.case", "kept-suffix.scn"),
    "needless-install": ("always_installs.patch", "needless-install.scn"),
    "old-request": ("obeys_old_leader.patch", "old-request.scn"),
    "old-snapshot": ("../../checks/wrong_nodes/rolls_back.patch", "old-snapshot.scn"),
    "open-requests": ("../../checks/requests_end/forgets_commands.patch", "open-requests.scn"),
    "relayed-read": ("../adapter_mistakes/relayed_read.patch", "../adapter_mistakes/relayed_read.scn"),
    "reused-read-id": ("../../faults/adversary/reused_read_numbers.patch", "reused-read-id.scn"),
    "snapshot-index": ("hosted:S07", "snapshot-index.scn"),
    "snapshot-term": ("current_term_in_snapshot.patch", "snapshot-term.scn"),
    "vote-count": ("../cited_causes/kept_votes.patch", "../cited_causes/kept_votes.scn"),
    "wall-clock": ("polls_wall_clock.patch", "wall-clock.scn"),
}
# Only decoded messages show these causes. The wrong servers of tests/executables/messages name them.
OF_MESSAGES = {"lost-vote", "reply-before-sync", "unchecked-term", "unsynced-recovery"}
OF_REAL_FILES = {"temporary-data-directory"}  # A node of tests/nodes/confinement names it.


def causes_in(output: str) -> set[str]:
    names = {text: name for name, text in TEXTS.items()}
    return {names[text] for text in re.findall(r"(?m)^ +usual cause: (.*)", output)}


@pytest.mark.parametrize("cause", EXAMPLES)
def test_an_example_names_its_cause(sim: Simulator, cause: str) -> None:
    node, scenario = EXAMPLES[cause]
    if node.endswith(SUFFIXES):
        nodes.build(sim.topic / node, sim.work / "wrong.so", ["-O0"])
        node = "./wrong.so"
    options = with_named_checks(f"--node {node} --seeds 1..10")
    # Only a liveness phase depends on the seed. The replay ends with the first failure.
    assert causes_in(sim.run(f"replay '{sim.topic / scenario}' {options}", 1).out) == {cause}


def test_the_scenarios_of_the_mutants_name_all_other_causes_and_no_wrong_one(sim: Simulator) -> None:
    output = sim.run('replay "$ROOT/fuzz/mutants/scenarios" --expect pass', 1).out
    findings = dict(re.findall(r"(?m)^FAIL .*/(\w+)\.scn:.*((?:\n(?!FAIL ).*)*)", output))
    for head in HEADS:
        assert causes_in(findings[head["id"]]) <= set(head["cause"].split()), head["id"]
    assert len(TEXTS) == TABLE.count("NAMED_CAUSE("), "a row of the table was not read"
    assert causes_in(output) | set(EXAMPLES) | OF_MESSAGES | OF_REAL_FILES == set(TEXTS)


def mutants():
    """Yields the name, the real causes, the options and the last seed of each campaign."""
    for head in HEADS:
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
        result = sim.json(f"run {with_named_checks(options)} --seeds {seed}..{last} -j 1 --no-shrink", None)
        assert result.status in (0, 1, 3), result.text
        if not result.findings:
            break
        findings.append(result.finding)
        seed = result.finding["seed"] + 1
    return findings


@pytest.mark.full
def test_no_cause_is_wrong_in_more_than_a_tenth_of_its_findings(sim, capsys):
    named, wrong = Counter(), defaultdict(list)
    for campaigns in mutants(), wrong_nodes(sim):
        for name, causes, options, last in campaigns:
            assert set(causes) <= {*TEXTS, "other"}, f"{name} states an unknown cause"
            for finding in first_findings(sim, options, last):
                named[finding["cause"]] += 1
                if finding["cause"] not in (*causes, None):
                    wrong[finding["cause"]].append(f"{name} (seed {finding['seed']})")
            capsys.readouterr()
    print(f"{named.total()} findings, {named[None]} without a cause")
    for name in TEXTS:
        print(f"{name}: {len(wrong[name])} of {named[name]} wrong", *wrong[name], sep="; ")
    assert [name for name in TEXTS if 10 * len(wrong[name]) > named[name]] == []
