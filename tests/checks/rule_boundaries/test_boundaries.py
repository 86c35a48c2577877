"""Single runs at the boundaries, and the tests that 0.8.0 has kept there."""

import pytest

from support.simulator import Simulator

LOST_APPEND = "mode manual\nisolate n2\ntimeout n1\nsettle\nliveness\n"
OLD_ENTRIES = ("mode manual\ntimeout n1\nsettle\n" + "".join(f'propose n1 "x={i}"\n' for i in range(9))
               + "drop all\ntimeout n2\ndeliver n2 -> n1\ndrop all\ntimeout n1\nsettle\n")


def test_the_conformance_tests_accept_a_first_leader_only_with_durable_votes(sim: Simulator) -> None:
    sim.run("check-node ./first_leader.so")
    out = sim.run("check-node ./first_leader_forgets_votes.so", 1).out
    assert out.count("--ignore") == out.count("if your design makes this step safe, run with --ignore"), "it names a safe design"


def test_a_follower_that_has_got_an_append_may_not_wait(sim: Simulator) -> None:
    (sim.work / "two.scn").write_text("set batch-max 1\n" + LOST_APPEND.replace("liveness", 'propose n1 "x=1"\nsettle\nliveness'))
    sim.run("replay two.scn --node ./pings.so")
    assert "heartbeats on an idle link" in sim.run("replay two.scn --node ./pings_and_ignores_replies.so", 3).out


def test_entries_of_the_deposed_leader_are_no_append_of_the_new_one(sim: Simulator) -> None:
    (sim.work / "late.scn").write_text('mode manual\nset disk manual\nset latency 10us..500us\ntimeout n1\nsettle\npropose n1 "x=1"\n'
                                       'isolate n1\npropose n1 "x=2"\ntimeout n2\nsettle {n2 n3}\nliveness\n')
    sim.run("replay late.scn --node ./pings.so --seeds 1..20")


@pytest.mark.parametrize("node, title, actions", [
    ("pings", "leader n1 of term 1 does not bring n2 up to date: after 4 heartbeats on an idle link it still lacks entry 1", LOST_APPEND),
    ("commits_in_steps", "leader n1 of term 3 committed up to entry 9, which is from term 1", OLD_ENTRIES),
], ids=["catch-up", "commit"])
def test_an_older_test_of_an_accepted_case_is_undecided(sim: Simulator, node: str, title: str, actions: str) -> None:
    for version in ("0.8.0", "0.9.0"):
        (sim.work / f"{version}.scn").write_text(f'title "{title}"\nkept "unknown" by {version}\n{actions}expect no violation\n')
    assert "since 0.9.0" in sim.run(f"replay 0.8.0.scn --node ./{node}.so", 3).out
    sim.run(f"replay 0.9.0.scn --node ./{node}.so")
    sim.run("replay 0.8.0.scn --node hosted:raft")
