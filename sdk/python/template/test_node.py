"""Replays scenarios/ and runs a few seeds. RAFTSIM_SEEDS=1..2000 runs more."""
from pathlib import Path

from raftsim.testing import check


def test_simulation() -> None:
    check(Path(__file__).with_name("node.py"), seeds="1..20")
