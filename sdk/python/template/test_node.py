"""Replays scenarios/, and runs a few seeds and the conformance tests. RAFTSIM_SEEDS=1..2000 runs more."""
from pathlib import Path

from raftsim.testing import check, check_node

NODE = Path(__file__).with_name("node.py")


def test_simulation() -> None:
    check(NODE, seeds="1..20")  # This comes first, because its findings are shrunk and have a report.
    check_node(NODE)
