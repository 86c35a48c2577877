"""The list of hosted mutants, and the first trial of their benchmark."""

import re

from support import ROOT


def mutants(sim, prefix):
    return set(re.findall(rf"(?m)^{prefix}:(\S+) ", sim.run("list nodes").out)) - {"raft"}


def test_the_mutants_that_are_not_hosted_are_documented(sim):
    page = (ROOT / "docs/evidence/benchmarks.md").read_text()
    section = page.split("\n### Mutants that run only through node.h\n")[1].split("\n## ")[0]
    documented = {name for cell in re.findall(r"(?m)^\| ([A-Z][^|]*) \|", section) for name in cell.split(", ")}
    assert mutants(sim, "mutant") - mutants(sim, "hosted") == documented


def test_every_hosted_mutant_is_detected(sim):
    """The budget is larger than that of the benchmark, to allow for a slow machine."""
    hosted = sorted(mutants(sim, "hosted"))
    result = sim.run(f"detect --mutants {','.join(hosted)} --method mixed --trials 1 --budget 60s -q")
    assert f"mixed: {len(hosted)} of {len(hosted)} mutants detected" in result.text
