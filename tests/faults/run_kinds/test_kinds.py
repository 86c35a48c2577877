"""Each kind of run reaches its aim, and --coverage says how often."""

import re
from pathlib import Path

import pytest

from support import ROOT
from support.simulator import BUDGET_FACTOR, with_named_checks

FIXED = ["calm", "lossy", "split", "crashy"]
COMMON = FIXED + ["swarm", "reads", "changes", "load", "independent", "moves", "warm-up", "late-warm-up", "absence", "slow-links"]
OF_STORES = ["rounds", "pairs", "fill", "hot-key"]
KINDS = {
    "hosted:raft": COMMON + ["large-snapshot"],
    "hosted:raft --level 1": ["moves", "rounds", "pairs"],
    "hosted:raft --level 0": ["moves", "rounds", "pairs"],
    "./kv_store.so": COMMON + OF_STORES,
    "server/sample.server": COMMON + OF_STORES + ["silence", "long-outage", "disk-errors"],
    "members/sample.server": ["replacement"],
}
MEAN_SEEDS = 6  # Every kind reaches its aim in more than one of so many seeds.


def case(node, kind):
    """A server's runs are slow, so a commit leaves most of the kinds that it also tests on a library to FULL=1."""
    is_slow = node.endswith(".server") and kind in COMMON + OF_STORES and kind not in ("crashy", "load", "rounds")
    return pytest.param(node, kind, marks=[pytest.mark.full] if is_slow else [])


def reaches_aim(sim, options, kind):
    def reaches(seed):
        kinds = sim.json(f"run {options} --profile {kind} --seed {seed}").summary["kinds"]
        assert list(kinds) == [kind]
        assert kinds[kind]["aim"]
        return kinds[kind]["reached"] == 1

    return any(map(reaches, range(1, 1 + BUDGET_FACTOR * MEAN_SEEDS)))


@pytest.mark.parametrize("node, kind", [case(node, kind) for node, kinds in KINDS.items() for kind in kinds])
def test_a_kind_reaches_its_aim(sim, node, kind):
    if node.endswith(".server"):
        sim.run(f"new-node server {Path(node).parent}")
    if node.endswith(".server") and kind == "load":  # The template has no snapshots, which only its decoder reveals.
        sim.shell(f"sed -i '/^messages/d' {node}")
    if kind == "replacement":
        sim.shell(f"patch --strip=1 --directory=members --input='{ROOT}/tests/executables/programs/members.patch'")
        sim.shell("""sed -i 's/^operations.*/& leave join/; /^messages/d' members/sample.server &&
                     printf '[join]\\nserver = python3 -S /project/server.py 64 n{id}x {others :n#}\\n' >>members/sample.server""")
    assert reaches_aim(sim, f"--node {node} --nodes 3", kind)


@pytest.mark.parametrize("nodes", [4, 21])
@pytest.mark.parametrize("kind", KINDS["hosted:raft"])
def test_a_kind_reaches_its_aim_in_a_larger_cluster(sim, kind, nodes):
    assert reaches_aim(sim, f"--node hosted:raft --nodes {nodes}", kind)


@pytest.mark.parametrize("kind", OF_STORES)
def test_a_kind_of_stores_reaches_its_aim_with_five_nodes(sim, kind):
    assert reaches_aim(sim, "--node ./kv_store.so --nodes 5", kind)


def test_an_executable_that_states_five_nodes_has_an_absence(sim):
    sim.run("new-node server five")
    sim.shell("sed -i '/^election-timeout/a nodes = 5' five/sample.server")
    assert reaches_aim(sim, "--node five/sample.server --set warm-up=10", "absence")


def test_an_executable_that_floods_the_network_has_a_short_warm_up(sim):
    sim.run("new-node server flood")
    source, line = sim.work / "flood/server.py", "        self.broadcast()\n        self.advance_commit()\n"
    assert line in source.read_text()
    source.write_text(source.read_text().replace(line, line + """        for _ in range(300 if 10 < len(self.log) < 100 else 0):
            self.replicate(self.peers[0]), self.replicate(self.peers[1])
"""))
    summary = sim.json("run --node flood/sample.server --nodes 3 --profile absence --seed 1").summary
    assert summary["kinds"]["absence"]["runs"] == 1 and summary["sometimes"]["warm-up completed"] == 0


def test_a_server_without_snapshots_misses_the_aim_that_needs_one(sim):
    sim.run("new-node server plain")
    load = sim.json("run --node plain/sample.server --nodes 3 --profile load --seed 1").summary["kinds"]["load"]
    assert "snapshot installed" in load["aim"] and load["reached"] == 0


def test_every_kind_is_tested(sim):
    profiles = {line.split()[0] for line in sim.run("list profiles").out.splitlines() if line[0] != " "}
    assert profiles - {"adversary", "mixed"} == {kind for kinds in KINDS.values() for kind in kinds}


def test_the_faults_of_the_liveness_phase_reach_no_aim(sim):
    summary = sim.json("run --profile split --steps 0 --nodes 5 --seeds 1..50").summary
    assert summary["sometimes"]["packet dropped at a cut link"] > 0
    assert summary["kinds"]["split"]["reached"] == 0
    assert sim.json("run --profile calm --steps 0 --seeds 1..50").summary["kinds"]["calm"]["reached"] == 0


def test_an_aim_has_only_the_points_that_the_node_can_show(sim):
    def aim(options):
        return sim.json(f"run --profile changes --seed 1 {options}").summary["kinds"]["changes"]["aim"]

    assert aim("--node hosted:raft") == ["packet dropped at a cut link", "leader deposed", "configuration appended"]
    assert aim("--node ./template.so") == ["packet dropped at a cut link", "leader deposed"]
    assert aim("--node hosted:raft --level 0") == ["packet dropped at a cut link"]
    assert aim("--node hosted:raft --nodes 1") == ["configuration appended"]


def test_coverage_lists_the_kinds_also_after_a_merge(sim):
    def table(result):
        return re.search(r"(?s)kinds of run .*?\n\n", result.out)[0]

    campaign = "run " + with_named_checks("--node hosted:C01 --seeds 1..300 --keep-going --no-shrink")
    result = sim.json(campaign, 1)
    kinds = result.summary["kinds"]
    assert sum(kind["runs"] for kind in kinds.values()) == 300
    for name, kind in kinds.items():
        assert kind["findings"] == sum(finding["profile"] == name for finding in result.findings)
    whole = table(sim.run(f"{campaign} --coverage", 1))
    moves = kinds["moves"]
    assert re.search(rf"\n  moves +{moves['runs']} +{moves['findings']} +{moves['reached']}  \w", whole)
    for shard in (1, 2):
        sim.json(f"{campaign} --shard {shard}/2 >{shard}.json", None)
    assert table(sim.run("merge --coverage 1.json 2.json", 1)) == whole


@pytest.mark.parametrize("options, need", [("fill", "a key-value store"), ("rounds", "a level below 2"), ("silence", "a node with TCP"),
                                           ("warm-up --steps 100", "the default steps"), ("absence --nodes 2", "3 or more nodes")])
def test_a_kind_that_does_not_suit_the_node_is_refused(sim, options, need):
    assert need in sim.run(f"run --profile {options}", 2).err


def test_a_benchmark_refuses_such_a_kind_too(sim):
    assert "--method fill needs a key-value store" in sim.run("detect --method fill", 2).err
