"""check-node offers HOST_AT_MOST_ONCE only where the declaration has an effect."""

import pytest


@pytest.mark.parametrize("level", [0, 1])
def test_it_is_not_offered_to_a_node_that_does_not_forward(sim, level):
    assert "HOST_AT_MOST_ONCE" not in sim.run(f"check-node ./level{level}.so -v").out


def test_it_is_offered_to_a_node_that_forwards(sim):
    assert "HOST_AT_MOST_ONCE" in sim.run("check-node ./forwarding.so -v").out
    assert "ok    HOST_AT_MOST_ONCE" in sim.run("check-node ./forwarding.so --propose --seeds 1..20").out
