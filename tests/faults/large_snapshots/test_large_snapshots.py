"""The seeds of the kind `large-snapshot`."""

import pytest

from support import IS_FULL


@pytest.mark.parametrize("node", ["./template.so", "hosted:raft", "hosted:raft --set chunk=100", "hosted:raft --set byte-time=50us",
                                  "./small_chunks.so"])
def test_a_correct_node_passes(sim, node):
    sim.run(f"run --node {node} --profile large-snapshot --seeds 1..{4 if IS_FULL else 2} --no-shrink")


@pytest.mark.parametrize("nodes", [3, 5])
def test_a_limit_on_messages_is_found(sim, nodes):
    sim.search(f"--node ./limited.so --nodes {nodes} --profile large-snapshot", lambda finding: "too large" in finding["text"], 1)
