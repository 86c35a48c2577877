import pytest


@pytest.mark.parametrize("node", ["adapter", "own_time", "no_noop", "batches", "sticky", "always_pre_vote"])
def test_a_legal_variation_conforms(sim, node):
    sim.run(f"check-node ./{node}.so")


def test_an_unanswered_snapshot_fails_its_conformance_test(sim):
    assert "FAIL  brings a node up to date" in sim.run("check-node ./unanswered_snapshot.so", 1).out
