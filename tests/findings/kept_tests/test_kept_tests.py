"""The template is the fix of each node."""

import re
import resource
from pathlib import Path

from support import ROOT, nodes

DEATH = "mode manual\ntimeout n1\nsettle\nexpect death\n"


def find_node_seed(sim, text, node, outcome, count):
    """Writes finding.scn with random numbers for which the scenario has that outcome."""
    for seed in range(1, count):
        Path("finding.scn").write_text(f"node {node}\nset node-seed {seed}\n{text}")
        record = sim.json("replay finding.scn --expect pass", None).records("scenario")[0]
        if (record.get("signature") or "").startswith(outcome):
            return
    raise AssertionError(f"no seed gives {outcome}")


def test_a_test_that_depends_on_random_numbers_gets_seeds(sim):
    find_node_seed(sim, DEATH, sim.build("lucky"), "aborted", 40)
    assert "other seeds, so a replay runs" in sim.run("keep finding.scn -o kept.scn").out
    version = sim.run("--version").out.split()[1]
    assert re.search(rf'kept "aborted/SIGABRT.*" by {version} seeds \d+\n', Path("kept.scn").read_text())
    for draws in (1, 2, 3):
        changed = sim.build("lucky", f"changed{draws}.so", f"-DDRAWS={draws}")
        sim.shell(sim.json(f"replay kept.scn --node {changed}", 1).records("scenario")[0]["again"] + " --trace", 1)
    sim.run("replay kept.scn --node ./template.so")


def test_a_test_that_depends_on_the_order_of_sending_gets_seeds(sim):
    Path("finding.scn").write_text(DEATH)
    sim.run("keep finding.scn -o kept.scn --node ./order.so")
    sim.run(f"replay kept.scn --node {sim.build('order', 'reversed.so', '-DFIRST=3')}", 1)
    kept = Path("kept.scn").read_text()
    assert "only if the bug is fixed" in sim.run("keep finding.scn -o kept.scn --node ./template.so").err
    assert Path("kept.scn").read_text() == kept


def test_keep_says_that_a_test_is_not_reliable(sim, nodes_may_write):
    Path("finding.scn").write_text(DEATH)
    text = sim.run("keep finding.scn --node ./one_seed.so").text
    assert "the test is not reliable" in text and "until the bug is fixed" not in text


def test_rounds_become_explicit_actions(sim):
    nodes.build(ROOT / "tests/checks/wrong_nodes/keeps_match.patch", sim.work / "wrong.so", [])
    find_node_seed(sim, Path("rounds.scn").read_text(), "./wrong.so", "progress", 300)
    shrunk = sim.run("shrink finding.scn").out
    assert "finally" not in shrunk and shrunk.count(" leads term ") >= 2


def test_a_replay_says_whether_a_finding_reproduces(sim):
    finding = sim.json("run --node ./order.so --nodes 3", 1).finding["scenario"]
    assert "reproduced the crash" in sim.run(f"replay {finding}", 1).out
    sim.run(f"replay {finding} --node ./template.so")
    Path("expected.scn").write_text(DEATH)
    assert "reproduced the expected crash" in sim.run("replay expected.scn --node ./order.so").out
    assert "no longer reproduces" in sim.run("replay expected.scn --node ./template.so", 1).out
    assert "reproduced" in sim.run("replay raftsim-out/*.run", 1).out
    assert "no longer reproduces" in sim.run("replay raftsim-out/*.run --node ./template.so", 3).err


def test_a_test_does_not_pass_without_its_check(sim):
    sim.shell("mkdir tests")
    Path("tests/a.scn").write_text('kept "commit-quorum/old-term-entry" by 0.7.0\nnode hosted:raft\nrun 1s\nexpect no violation\n')
    sim.run("replay tests")
    assert "needs level 2" in sim.run("replay tests --level 0", 3).out
    assert "needs the check" in sim.run("replay tests --check vote-once", 3).out


def test_a_replay_that_skips_everything_is_inconclusive_but_a_new_project_passes_at_level_0(sim):
    result = sim.run("replay $ROOT/sdk/c/template/scenarios/restart.scn --level 0", 3)
    assert "0 passed, 0 failed, 1 skipped" in result.out and "inconclusive" in result.err
    assert "nothing was tested" in sim.run("replay $ROOT/sdk/c/template/scenarios --level 0").err


def test_parsing_is_linear_in_the_number_of_names(sim):
    def seconds(names):
        Path("long.scn").write_text("".join(f'propose n1 "x={i}"\nexpect acknowledged "x={i}"\n' for i in names))
        before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
        sim.run("fmt --check long.scn")
        return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
    assert seconds([i % 1000 for i in range(40000)]) < 5 * seconds([1] * 40000) + 1
