"""The hosted core runs at level 0, with a decoder of its packets (decoded_core.c)."""

import os
import re
import shutil
from pathlib import Path

import pytest

from support.simulator import BUDGET_FACTOR

SEEDS = 400 if os.environ.get("FULL") else 15
NODES_PER_PROCESS = 32  # A process can load only so many dialects.
UNSEEN = "commit-quorum/announces-(too-early|old-term)@majority-unseen"
# The signatures that a safe design may get, and the words by which their findings name it.
DESIGNS = {
    "follower-commits": (UNSEEN, "from its followers"),
    "adopts-commit": (UNSEEN, "from its followers"),
    "relays": (UNSEEN, "through a relay"),
}


def judge(sim, seeds, nodes):
    """Returns the signatures of each node."""
    program = Path(shutil.which("raftsim")).resolve().parent / "tests/decoded_core"
    groups = (nodes[first : first + NODES_PER_PROCESS] for first in range(0, len(nodes), NODES_PER_PROCESS))
    rows = [line.split() for group in groups for line in sim.shell(f"'{program}' {seeds} {' '.join(group)}").out.splitlines()]
    assert [row[0] for row in rows if row[1] == "decoded" and int(row[2]) > 10 * seeds] == nodes
    return {node: [row[1] for row in rows if row[0] == node and row[1] != "decoded"] for node in nodes}


def test_each_dialect_passes_or_is_named(sim):
    dialects = re.findall(r"(?m)^[a-z][\w-]*$", sim.run("list dialects").out)
    assert set(DESIGNS) < set(dialects)
    for node, signatures in judge(sim, SEEDS, ["hosted:raft", *(f"hosted:raft+{name}" for name in dialects)]).items():
        pattern, _ = DESIGNS.get(node.partition("+")[2], ("", ""))
        assert all(re.fullmatch(pattern, signature) for signature in signatures), f"{node}: {signatures}"


@pytest.mark.parametrize("dialect", DESIGNS)
def test_a_finding_names_the_safe_design(sim, dialect):
    pattern, words = DESIGNS[dialect]
    node = f"hosted:raft+{dialect}"
    searches = (judge(sim, mean * BUDGET_FACTOR, [node])[node] for mean in (15, 100, 600))  # A relay seldom decides a commit.
    signatures = next(filter(None, searches), [])
    assert signatures
    for signature in signatures:
        assert re.fullmatch(pattern, signature)
        assert words in " ".join(sim.run(f"explain {signature}").out.split())
