"""The Python template reaches the declaration through the pipe protocol."""

from support.nodes import write_sources


def project(sim, patch):
    sim.run("new-node python project")
    write_sources(sim.topic / f"{patch}.patch", sim.work / "project")
    return "--node project/node.py --steps 300"


def test_a_missing_commit_index_is_a_violation(sim):
    sim.search(project(sim, "undeclared"), "state-machine-safety/*", 2)


def test_the_declaration_makes_it_legal(sim):
    assert "3 passed" in sim.run(f"run {project(sim, 'declared')} --seeds 1..3").out


def test_the_declaration_needs_level_2(sim):
    result = sim.run(f"run {project(sim, 'level_1')}", 2)
    assert "an unknown commit index, which needs level 2" in result.err and result.err.count("\n") == 1 and not result.out
