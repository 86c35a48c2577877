import sys

import pytest


@pytest.mark.parametrize("node, how", [("./faulty.so", "panic"), ("./faulty.so", "abort"), ("./program.sh", "panic")])
@pytest.mark.parametrize("function, is_report", [("status", True), ("entry", True), ("timer", False)])
def test_only_a_failed_report_names_the_adapter_and_passes_at_level_0(sim, node, how, function, is_report):
    replay = f"FAULTY={function} HOW={how} PYTHON='{sys.executable}' raftsim replay start.scn --node {node}"
    assert ("within the adapter's status() or entry()" in " ".join(sim.shell(replay, 1).text.split())) == is_report
    sim.shell(f"{replay} --level 0", 0 if is_report else 1)


def test_level_0_assumes_that_a_corrupted_node_is_still_recovering(sim):
    sim.run("run --node hosted:raft --level 0 --profile crashy --set file-corruption=on --nodes 3 --seeds 1..200")


def test_a_scenario_may_change_the_members_at_level_0(sim):
    sim.run("replay change.scn --node hosted:raft --level 0")
