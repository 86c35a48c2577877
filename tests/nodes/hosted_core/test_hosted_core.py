import pytest

# This library is built with the program, and so with the same sanitizers.
CORE = '"${RAFTSIM%/*}/examples/libcore.so"'


@pytest.mark.parametrize("level", range(4))
def test_the_core_passes_without_a_warning(sim, level):
    sim.run(f"run --node {CORE} --level {level} --nodes 1..7 --seeds 1..150 --warnings-as-errors")


def test_the_core_is_deterministic(sim):
    sim.run(f"run --node {CORE} --seeds 1..20 --check-determinism")
