import pytest

# Each broken core, and the start of the name of the test that it fails.
TESTS = {
    "survives_failed_write": "exits when a write fails",
    "assumes_write_order": "starts when a crash has kept a later write",
    "applies_again": "applies after a crash only",
    "assumes_unique_reads": "serves a read that is asked again",
    "ignores_own_corruption": "votes for nobody after it has lost entries",
    "ignores_peer_corruption": "catches up from the same leader",
}


def answer(result, name):
    [test] = [test for test in result.records("situation") if test["shows"].startswith(name)]
    return test["answer"]


@pytest.mark.parametrize("node, expected", [("raft", "held"), ("naive", "not supported")])
def test_a_correct_node_passes_or_skips_each_test(sim, node, expected):
    result = sim.json(f"check-node {node}")
    assert [name for name in TESTS.values() if answer(result, name) != expected] == []


@pytest.mark.parametrize("node", TESTS)
def test_a_broken_core_fails_the_test_of_its_capability(sim, node):
    assert answer(sim.json(f"check-node ./{node}.so", 3 if node == "survives_failed_write" else 1), TESTS[node]) == "failed"
