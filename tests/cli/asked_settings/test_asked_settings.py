from pathlib import Path

import pytest

IGNORED = [
    ("raft", "command-size=1000", "a node of host.h"),
    ("raft", "install-time=1s", "a node of host.h"),
    ("raft", "garbage=on", "a node of host.h, or a state machine with files"),
    ("naive", "strict-names=on", "a node or a state machine with files"),
    ("./template.so", "pre-vote=on", "the capability of pre-vote"),
    ("./template.so", "check-quorum=n1", "the capability of check-quorum"),
    ("./template.so", "clients=4", "client sessions"),
    ("./template.so", "lease=10ms", "reads"),
    ("./template.so", "operator=10ms", "membership changes or leadership transfers"),
    ("hosted:raft+no-snapshots", "install-time=1s", "snapshots"),
    ("hosted:raft+no-storage", "garbage=on", "power losses"),
    ("hosted:raft+no-storage", "file-errors=on", "crashes"),
    ("hosted:raft", "rare-stalls=16", "threads or goroutines"),
    ("hosted:raft", "tcp-model=linux", "simulated TCP"),
    ("hosted:raft", "pause-model=process", "an executable"),
]


@pytest.mark.parametrize("node, setting, need", IGNORED)
def test_a_setting_without_effect_is_refused(sim, node, setting, need):
    error = sim.run(f"run --node {node} --seed 1 --set {setting}", 2).err
    assert error.endswith(f"'{node}' would ignore this setting, which needs {need}\n")
    assert error.startswith(f"raftsim: --set {setting.partition('=')[0]}=")


def test_what_a_node_lacks_may_be_turned_off(sim):
    sim.run("run --node ./template.so --seed 1 --set pre-vote=off --set clients=0 --set lease=0 --set tcp-model=simple")


def test_commands_must_fit_the_node(sim):
    sim.run("run --node hosted:raft --seed 1 --set command-size=64")
    assert "takes commands of at most 64 bytes (command_max)" in sim.run("run --node hosted:raft --set command-size=65", 2).err


def test_a_single_voter_is_refused_if_the_node_needs_two(sim):
    run = "run --node hosted:raft+two-voters --seeds 1..3"
    assert "--nodes 1: 'hosted:raft+two-voters' requires at least two voters" in sim.run(f"{run} --nodes 1", 2).err
    assert "requires at least two voters" in sim.run(f"{run} --set nodes=1", 2).err
    sim.run(f"{run} --nodes 1..2")


@pytest.mark.parametrize("node, base", [("hosted:raft", "hosted:raft+no-sessions"), ("hosted:raft+no-sessions", "hosted:raft")])
def test_both_builds_must_obey_the_setting(sim, node, base):
    assert "'hosted:raft+no-sessions' would ignore" in sim.run(f"run --node {node} --base {base} --seed 1 --set clients=2", 2).err


def test_the_fuzzer_asks_the_node_of_its_scenario(sim):
    Path("own.scn").write_text("node hosted:raft\nrun 1s\n")
    assert "'hosted:raft' takes commands of at most" in sim.run("fuzz own.scn --set command-size=100", 2).err
    assert "'raft' would ignore" in sim.run("fuzz --set command-size=30", 2).err


def test_a_scenario_keeps_such_settings(sim):
    Path("stored.scn").write_text("set command-size 1000\nset install-time 1s\nrun until leader any within 5s\n")
    assert "1 passed" in sim.run("replay stored.scn").out
