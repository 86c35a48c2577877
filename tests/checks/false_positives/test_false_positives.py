"""The built-in correct nodes pass campaigns of all kinds."""

import pytest

from support import IS_FULL

SCALE = 10 if IS_FULL else 1
# These kinds of run do not suit a node of node.h. The topic run_kinds runs them.
OF_OTHER_NODES = {"rounds", "pairs", "fill", "hot-key", "silence", "long-outage", "large-snapshot", "replacement", "disk-errors"}


@pytest.mark.parametrize("node", ["raft", "naive"])
def test_every_profile_passes(sim, node):
    profiles = [line.split()[0] for line in sim.run("list profiles").out.splitlines()]
    assert profiles
    for profile in profiles:
        if profile in OF_OTHER_NODES:
            continue
        seeds = (3 if profile.endswith("warm-up") else 30) * SCALE
        sim.run(f"run --seeds 1..{seeds} --nodes 1..9 --profile {profile} --node {node}")


@pytest.mark.parametrize("seeds, options", [
    pytest.param(1, "--nodes 40..63 --steps 20000 --profile swarm", id="a large cluster"),
    pytest.param(100, "--nodes 1..7 --profile crashy --set disk=sectors", id="a disk of sectors"),
    pytest.param(200, "--nodes 1..7 --profile crashy --set disk=files --set strict-names=on", id="a disk of files"),
    pytest.param(20, "--nodes 3 --profile crashy --steps 10000 --set client=1000 --set compact-after=128", id="a full log"),
    pytest.param(50, "--nodes 1..3 --set client=200", id="fast clients are no message storm"),
    pytest.param(20, "--check-determinism", id="each seed twice"),
])
def test_the_core_passes(sim, seeds, options):
    sim.run(f"run --seeds 1..{seeds * SCALE} {options}")
