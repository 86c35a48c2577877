"""Advice uses the names of the node's SDK, and never those of C."""

import re


def test_a_summary_uses_the_names_of_go(sim):
    out = sim.run("run --node ./go.so --seed 1 -v").out
    assert "(need raftsim.TimerResets)" in out
    assert "or declare raftsim.FileCorruption" in out
    assert "HOST_" not in out


def test_check_node_uses_the_names_of_rust(sim):
    out = sim.run("check-node ./rust.so -v").out
    assert "Capability::Membership" in out
    assert "Extension::TimerResets" in out
    assert "HOST_" not in out


def test_a_finding_of_a_lab_names_peers_except_in_json(sim):
    options = "--node ./lab.so --nodes 4"
    finding = sim.search(options, "leader-completeness/vote-for-stale-log", mean=2)
    out = sim.run(f"run {options} --seed {finding['seed']} --no-shrink -v", 1).out
    assert "usual cause: The vote does not depend on the true last entries" in out
    assert "n1 is peer 0" in out
    assert re.search(r"(?m)^    step \d+: suspect \S+: in term \d+, peer [0-3] voted for peer [0-3],", out)
    assert re.search(r"(?m)^    peer [0-3] .* t\d", out)
    for text in ("HOST_", "--known", "are off"):
        assert text not in out
    assert "usual cause: " in sim.run("replay raftsim-out/lab*.run", 1).out
    assert re.search("n[1-4] voted", sim.json("replay raftsim-out/lab*.run", 1).finding["warnings"][0]["text"])


def test_a_lab_names_peers_except_in_its_scenario(sim):
    options = "--node ./lab.so --nodes 3"
    seed = sim.search(options, "leader-completeness/vote-for-stale-log", mean=3)["seed"]
    finding, _, rest = sim.run(f"run {options} --seed {seed}", 1).out.partition("in scenarios, traces and reports")
    assert "peer " in finding and "peer " not in rest.split("shrunk scenario:")[1]
    assert not re.search(r"\bn[1-3]\b", finding)
