"""The set works for each command and level."""

import re

import pytest

from support import IS_FULL

PAPER = "--check paper"
SERVER = "--node sample/sample.server"


@pytest.mark.parametrize("level", [0, 1, 2, 3])
def test_each_level_finds_harm(sim, level):
    finding = sim.search(f"--node hosted:E01 {PAPER} --level {level}", "*", 3)
    assert "In --check paper: yes" in " ".join(sim.run(f"explain {finding['signature']}").out.split())


def test_a_finding_shrinks_and_replays(sim):
    scenario = sim.shrink(f"--node hosted:C05 {PAPER}", "leader-completeness/* or state-machine-safety/*", 20)
    sim.run(f"replay {scenario} --expect pass {PAPER}", 1)


def test_replay_and_check_node_pass_a_safe_design(sim):
    node = "--node ./pre_vote_in_vote.so"
    for command in (f"replay $ROOT/scenarios/conformance/re-election.scn {node}", "check-node ./pre_vote_in_vote.so"):
        assert "suspect vote-once" in sim.run(command, 3).text
        sim.run(f"{command} {PAPER}")


def test_decoded_messages_show_only_what_the_paper_forbids(sim, template):
    template("server.py", 'self.vote in ("", peer) and (last_term, length) >= (self.log[-1][0], len(self.log))', 'self.vote in ("", peer)')
    replay = f"replay $ROOT/tests/executables/messages/failover.scn {SERVER}"
    assert "suspect leader-completeness/grants-stale-log" in sim.run(replay, 1).out
    assert "explain leader-completeness/leads-without-entry" in sim.run(f"{replay} {PAPER}", 1).out


def test_every_dialect_passes(sim):
    dialects = re.findall(r"^\S+", sim.run("list dialects").out, re.M)
    assert dialects
    for dialect in dialects:
        sim.run(f"run --node hosted:raft+{dialect} {PAPER} --seeds 1..{500 if IS_FULL else 10} -j 1")


@pytest.mark.parametrize("node", ["raft", "hosted:raft"])
def test_a_correct_node_passes_without_any_one_check(sim, node):
    checks = re.findall(r"^\S+", sim.run("list checks").out, re.M)
    assert checks
    for check in checks:
        sim.run(f"run --node {node} --check all,-{check} --seeds 1..{300 if IS_FULL else 20} -j 1")


@pytest.mark.parametrize("checks", ["", PAPER])
def test_a_cluster_that_can_never_elect_again_stalls(sim, checks):
    record = sim.json(f"replay empty_heir.scn --node ./empty_heir.so {checks}", None).records("scenario")[0]
    assert record["signature"] == "progress/no-leader/election"


def test_no_recovery_time_is_printed_without_the_stages_that_measure_it(sim):
    assert sim.json("run --seeds 1..50").summary["recovery"]["runs"] > 0
    assert sim.json(f"run --seeds 1..50 {PAPER}").summary["recovery"] is None
    assert "recovery" not in sim.run(f"run --seeds 1..50 {PAPER}").out
