"""Long campaigns of the correct core at the lowered levels."""

import pytest


@pytest.mark.parametrize("level", [0, 1, 2])
def test_every_seed_passes(sim, level):
    assert "20000 passed" in sim.run(f"run --level {level} --seeds 1..20000 --nodes 1..7").out
