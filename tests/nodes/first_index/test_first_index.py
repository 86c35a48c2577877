import re

import pytest


def test_the_node_passes_with_a_state_machine_at_level_0(sim):
    sim.run("run --node ./correct.so+kv --seeds 1..20 --level 0")


def test_the_node_conforms(sim):
    sim.run("check-node ./correct.so")


@pytest.mark.parametrize("node, first", [("signed", 2**31 - 8), ("unsigned", 2**32 - 8)])
def test_an_index_in_32_bits_is_found(sim, node, first):
    text = f"which is no index of a log that starts at {first}"
    scenario = sim.shrink(f"--node ./{node}.so", lambda finding: text in finding["text"], 2)
    assert text in sim.run(f"replay {scenario} --expect pass", 1).out


def test_no_index_of_a_finding_is_counted_from_1(sim):
    options = "--node hosted:C01+high-indexes --nodes 3 --profile split --steps 500 --set batch-max=1 --check all,commit-quorum"
    finding = sim.search(options, "commit-quorum/old-term-entry", 6)
    assert finding["fields"]["index"] >= 2**32 - 8
    campaign = sim.run(f"run {options} --seed {finding['seed']}", 1).out
    replay = sim.run("replay raftsim-out/*.scn --expect pass", 3).out
    assert re.search(r"index +42949\d{5} ", replay)
    assert not re.search(r"(index|entry|commit|applied|(?<!nodes, )up to) \d{1,9}\b", campaign + replay)
