"""Each packet that a finding cites was delivered in that step, according to the trace of the same run."""

import re

from support import ROOT
from support.simulator import Simulator, with_named_checks

CITATION = re.compile(r"(?m)^ +step (\d+): .*\n +(?:\w+ )*packet from (n\d), sent in step \d+(?:, received in step (\d+))?[^:\n]*: (.*)")
SEEDS = 12


def count_true_citations(output: str) -> int:
    """The lines of a trace repeat the number of a step for later actions that take none, such as a delivery on a cut link."""
    deliveries: dict[str, str] = {}
    for step, action in re.findall(r"(?m)^ *(\d+) +\d+\.\d+  (deliver .*)", re.sub(r"\n {21}", " ", output)):
        deliveries.setdefault(step, action)
    citations = CITATION.findall(output)
    for step, source, received, label in citations:
        action = deliveries[received or step]
        assert action.startswith(f"deliver {source} -> ") and label in action, (step, source, label)
    return len(citations)


def test_the_findings_of_the_mutants_cite_only_delivered_packets(sim: Simulator) -> None:
    count = 0
    for path in sorted(ROOT.glob("fuzz/mutants/*.patch")):
        head = dict(re.findall(r"(?m)^([\w.-]+): (.*)", path.read_text().partition("\n---")[0]))
        node = ("mutant:" if "node.h-only" in head else "hosted:") + head["id"]
        options = with_named_checks(f"--node {node} --no-shrink -j 1 --steps 500 --check all,-progress")
        for finding in sim.json(f"run {options} --seeds 1..{SEEDS}", None).findings:
            count += count_true_citations(sim.run(f"run {options} --seed {finding['seed']} --trace", None).out)
    assert count >= 20
