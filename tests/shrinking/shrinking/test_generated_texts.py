from pathlib import Path

import pytest

pytestmark = pytest.mark.usefixtures("nodes_may_write")


def shrink_twice(sim, options, expectation, mean):
    """Returns the shortest scenario. Only the second shrink is sure to finish, because that of a campaign has a time limit."""
    seed = sim.search(f"{options} --nodes 3", "*", mean)["seed"]
    assert "shrunk" in sim.run(f"run {options} --nodes 3 --seed {seed} --out found", 1).text
    assert expectation in sim.shell("cat found/*.scn").out
    result = sim.run("shrink found/*.scn")
    assert expectation in result.out and "cut short" not in result.err
    return result.out


def test_a_bug_of_the_node_shrinks_to_the_simplest_generated_command(sim):
    assert '"add 5"' in shrink_twice(sim, "--machine ./sum.so --node mutant:CS01 --check exactly-once", 'kept "exactly-once/', 3)
    assert not Path("invented").exists()


@pytest.mark.parametrize("store, expectation", [("aborts", 'kept "aborted/'), ("bounded", 'kept "machine-invariant/')])
def test_a_bug_of_the_store_shrinks_without_invented_texts(sim, store, expectation):
    shrink_twice(sim, f"--machine ./{store}.so", expectation, 2)
    assert not Path("invented").exists()
