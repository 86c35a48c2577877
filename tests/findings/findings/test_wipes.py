"""A node that keeps its id after its disk was wiped violates Raft, so that even the correct core has findings."""

import itertools
import re


def test_only_a_wiped_node_with_its_old_id_causes_a_violation(sim):
    sim.search("--set wipe-same-id=1 --check all,-progress", lambda finding: finding["kind"] in ("violation", "suspect"), mean=8)
    sim.run("run --set wipe-same-id=0 --seeds 1..100")


def test_keep_going_counts_the_findings_of_each_kind(sim):
    options = "--set wipe-same-id=1 --check vote-once"  # One of 40 seeds fails.
    first, second = (finding["seed"] for finding in itertools.islice(sim.findings(options, "vote-once/*", 800), 2))
    out = sim.run(f"run {options} --seeds {first}..{second} --keep-going --no-shrink", 1).out
    assert sum(map(int, re.findall(r"(?m)^ +(\d+) +\d+  \w+ +vote-once\S*$", out))) == 2
