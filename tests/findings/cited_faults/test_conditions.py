"""A finding names the slow links, and a wrong answer the origin of its node's state."""

import re

import pytest

from support.simulator import Simulator

STALE_READ = 'propose n1 "y=2"; run 400ms; isolate n2; propose n1 "z=3"; expect acknowledged "z=3" within 100ms; run 1ms; read n2 r1'


def replay(sim: Simulator, statements: str) -> str:
    (sim.work / "case.scn").write_text("elect n1\nrun 100ms\n" + f"{statements}; {STALE_READ}\n".replace("; ", "\n"))
    return " ".join(sim.run("replay case.scn --node ./local_reads.so", 1).out.split())


def test_a_wrong_answer_names_the_snapshots_and_the_restart_of_its_node(sim: Simulator) -> None:
    out = replay(sim, 'crash n2; propose n1 "x=1"; run 100ms; snapshot n1; run 50ms; restart n2; run 140ms; crash n2; restart n2')
    assert re.search(r"the origin of the state of n2: it received a snapshot at index 2 from n1 in step \d+; "
                     r"it last restarted after step \d+; it restored a snapshot at index 2 in step \d+", out), out


def test_a_finding_names_each_slow_link(sim: Simulator) -> None:
    out = replay(sim, "latency n1 -- n2 20ms; latency n2 -> n3 20ms; latency n3 -> n1 10ms..12ms")
    assert "slow links: n1 -- n2, n2 -> n3; a packet takes 20 to 20 ms" in out
    assert "slow links: n3 -> n1; a packet takes 10 to 12 ms, and an election timeout at least 150 ms" in out
    assert "slow links: all among n1, n2 and n3;" in replay(sim, "latency 20ms..25ms")


def test_conditions_that_have_ended_or_never_held_are_left_out(sim: Simulator) -> None:
    out = replay(sim, "latency n1 -- n2 20ms; run 100ms; heal")
    assert "slow links" not in out and "the origin" not in out


@pytest.mark.parametrize("side, words", [
    (range(1, 41), r"n1\.\.n40 from n41\.\.n63"),
    (range(1, 64, 2), r"n1, n3, [n\d, ]+ and \d+ others from n2, n4, [n\d, ]+ and \d+ others")])
def test_a_partition_of_the_largest_cluster_is_not_cut_off(sim: Simulator, side: range, words: str) -> None:
    nodes = " ".join(f"n{node}" for node in side)
    statements = f'cluster 63; mode manual; elect n1; settle; partition {{{nodes}}} rest; propose n1 "x=1"; settle; read n62 r1; '
    (sim.work / "case.scn").write_text(statements.replace("; ", "\n"))
    out = " ".join(sim.run("replay case.scn --node ./local_reads.so", 1).out.split())
    assert re.search(f"a partition separated {words}", out), out


def test_an_entry_of_the_statement_start_is_written_as_there(sim: Simulator) -> None:
    (sim.work / "case.scn").write_text("start n1 term 2 log 1/1 2/2\nstart n2 term 2 log 2/1 2/2\ntimeout n1\n")
    assert "n2 has 2/1 of term 2 there, and n1 had 1/1 of term 1" in sim.run("replay case.scn", 1).out
