"""Scenarios as a new user types them, and the general rules on every kind of node."""

import re

import pytest
from support.simulator import Simulator

DRAFTS = {
    "burst": """nodes 3
elect n1
for i in 1..10: propose n1 "x=$i"
expect acknowledged all within 1s
""",
    "restart": """cluster 3
run until leader
propose leader "x=1"
expect acknowledged "x=1" within 1s
crash all power-loss
run 500 ms
restart all
expect leader within 3s
expect applied all "x=1" within 3s
expect no violations
""",
    "read": """cluster 5
wait for leader
let old = leader
propose old "x=1"
expect committed "x=1" within 1s
partition {old follower} rest
wait until leader != old
propose leader "x=2"
expect acknowledged "x=2" within 1s
read old
expect read fails within 2s
""",
}
WRITTEN = 'run 2s\npropose leader "x=1".."x=5"\n'
NODES = ["raft", "hosted:raft --level 0", "hosted:raft --level 1", "hosted:raft --level 2", "hosted:raft", "sample/sample.server"]


def replay(sim: Simulator, text: str, node: str = "hosted:raft", status: int = 0) -> str:
    (sim.work / "test.scn").write_text(text + "\n")
    return sim.run(f"replay test.scn -j 1 --node {node}", status).text


@pytest.mark.parametrize("name", DRAFTS)
def test_the_suggestions_of_one_attempt_correct_a_draft(sim: Simulator, name: str) -> None:
    lines = DRAFTS[name].splitlines()
    for number, suggestion in re.findall(r"test\.scn:(\d+):.*\n.*\n.*\n  try: (.*)", replay(sim, DRAFTS[name], status=2)):
        lines[int(number) - 1] = suggestion
    assert "1 passed" in replay(sim, "\n".join(lines))


@pytest.mark.parametrize("node", NODES)
def test_lists_negations_reads_and_crashes_need_no_level(sim: Simulator, node: str) -> None:
    sim.run("new-node server sample")
    lines = ["expect acknowledged all within 2s", 'expect committed "x=2" "x=4"', 'expect applied {n1 n2 n3} has "x=5" "x=1" within 2s',
             "read leader r1", "run until read r1 served", "crash follower kill", "restart all", "crash follower power-loss", "restart all",
             "run 2s", "let old = leader", "isolate old", 'propose old "y=1" "y=2"', "read old r2",
             'expect not applied all has "y=1" "y=2" for 200ms', "run until not read r2 served for 1s"]
    assert "1 passed" in replay(sim, WRITTEN + "\n".join(lines), node)


@pytest.mark.parametrize("node", NODES)
@pytest.mark.parametrize("line", [
    'expect not applied follower has "x=3" for 2s', "expect not committed all for 2s", "read leader r1\nexpect not read r1 served for 2s",
    'run 1s\nisolate leader\npropose leader "y=1"\nexpect acknowledged all within 500ms'])
def test_they_can_fail(sim: Simulator, node: str, line: str) -> None:
    sim.run("new-node server sample")
    assert "\n  expected " in replay(sim, WRITTEN + line, node, 1)


@pytest.mark.parametrize("node", ["hosted:raft --level 1", "sample/sample.server"])
@pytest.mark.parametrize("wait", ["run until not leader old within 5s", "expect not leader old within 5s", "run until leader != old"])
def test_a_scenario_waits_for_another_leader(sim: Simulator, node: str, wait: str) -> None:
    sim.run("new-node server sample")
    replay(sim, f"run until leader\nlet old = leader\nisolate old\n{wait}\nexpect leader != old", node)


@pytest.mark.parametrize("node", ["raft", "hosted:raft"])
@pytest.mark.parametrize("crash, negation", [("crash n1 kill", ""), ("stop n1 kill", ""), ("crash all kill", ""),
                                             ("crash n1 power-loss", "not "), ("crash n1", "not ")])
def test_only_a_power_loss_takes_unsynced_writes(sim: Simulator, node: str, crash: str, negation: str) -> None:
    lines = ["elect n1", "run 1s", "isolate n1", "sync n1 hang", 'propose n1 "x=1"', "run 10ms", crash, "restart n1", "run 50ms",
             "expect alive n1", f'expect {negation}log n1 has "x=1"']
    replay(sim, "\n".join(lines), node)


@pytest.mark.parametrize("node", ["raft", "hosted:raft"])
@pytest.mark.parametrize("kind, negation", [("kill", ""), ("power-loss", "not ")])
def test_a_planned_crash_has_a_kind(sim: Simulator, node: str, kind: str, negation: str) -> None:
    lines = ["mode manual", "set disk manual", "elect n1", "settle", f"crash n1 before end {kind}", 'propose n1 "x=1"', "expect down n1",
             "restart n1", "settle {n1}", f'expect {negation}log n1 has "x=1"']
    replay(sim, "\n".join(lines), node)


def test_a_node_without_power_losses_skips_one(sim: Simulator) -> None:
    sim.shell("raftsim new-node server sample && sed -i '1i requires = no-power-loss' sample/sample.server")
    assert "needs a power loss" in replay(sim, "run 1s\ncrash n1 power-loss", "sample/sample.server", 3)


FINDING = """node ./stale_votes.so
cluster 3
run until leader
let stale = follower
loss stale -- rest 100%
propose leader "x=1".."x=3"
run until committed all within 1s for 1s
pause {n1 n2}
resume {n1 n2}
let old = leader
crash old kill
heal
timeout stale
run until not leader old within 1ms
expect not leader != old
expect alive {stale} for 1s
"""


def test_a_finding_is_formatted_shrunk_and_kept(sim: Simulator) -> None:
    sim.build("stale_votes")
    (sim.work / "lists.scn").write_text(FINDING)
    assert sim.run("fmt lists.scn").out == FINDING
    assert "leader-completeness" in sim.run("replay lists.scn", 1).text
    sim.run("shrink lists.scn -j 1 -o short.scn")
    sim.still_fails("short.scn")
    sim.run("keep lists.scn -o kept.scn")
    sim.run("replay kept.scn --node ./stale_votes.so", 1)


@pytest.mark.parametrize("word, example", [("kill", "crash n1 keep 1"), ("served", "read r1 served"), ("not", "run until")])
def test_explain_knows_the_words(sim: Simulator, word: str, example: str) -> None:
    assert example in sim.run(f"explain {word}").out
