import re

import pytest


def test_the_adapter_conforms_at_level_2(sim):
    assert "level 2:" in sim.run("check-node ./correct.so -v").out


def test_the_adapter_has_no_known_bug(sim):
    assert " 0 reproduced" in sim.run("check-node --known-bugs ./correct.so").out


def test_the_adapter_passes_a_campaign_at_level_2(sim):
    summary = sim.json("run --node ./correct.so --seeds 1..100 --nodes 1..7").summary
    assert (summary["level"], summary["runs"]) == (2, 100)


def test_clients_stop_before_the_log_of_the_simulator_is_full(sim):
    assert sim.json("run --node ./in_memory.so --seeds 1..300 --max-undecided 0").summary["runs"] == 300


@pytest.mark.parametrize("node, signature, mean, pattern", [
    ("unverified_commit", "state-machine-safety/commit-wrong-entry", 42, r"n\d .* where .* was committed by n\d in step \d+"),
    ("longer_log", "leader-completeness/vote-for-stale-log", 11, ""),
    ("figure_8", "commit-quorum/old-term-entry", 7, ""),
])
def test_a_finding_names_the_faulty_node_and_cites_an_earlier_step(sim, node, signature, mean, pattern):
    seed = sim.search(f"--node ./{node}.so", signature, mean)["seed"]
    finding = sim.json(f"run --node ./{node}.so --seed {seed} --no-shrink --check all,{signature.partition('/')[0]}", 1).finding
    assert f"n{finding['fields']['node']}" in finding["text"] and re.match(pattern, finding["text"])
    assert 0 < finding["evidence"][0]["step"] < finding["step"]


def test_a_vote_for_the_longer_log_is_a_known_bug(sim):
    assert re.search(r"(?m)^suspected +Of two logs the longer one", sim.run("check-node --known-bugs ./longer_log.so", 1).out)
