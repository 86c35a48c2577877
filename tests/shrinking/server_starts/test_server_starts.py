"""Each input states its elections and writes, so any seed gives its failure."""

import platform
import re

import pytest

NODE = "--node bare_raft.server"
HEAD = "cluster 3; set election-timeout 500ms..1s; set latency 2ms..2ms; set sync-time 1ms..1ms; "
# Two terms on which no finding depends.
NOISE = "elect n2; put n2 k1 v1; run 1s; elect n3; put n3 k2 v2; run 1s; "

pytestmark = pytest.mark.skipif(platform.machine() != "x86_64", reason="executables need x86-64")


def build(sim, *edits):
    """Builds bare_raft.c, in which each old text must occur once."""
    sim.shell('cp "$ROOT"/tests/executables/programs/bare_raft{.c,.server,_decoder.py} .')
    for name, old, new in edits:
        text = (sim.work / name).read_text()
        assert text.count(old) == 1, old
        (sim.work / name).write_text(text.replace(old, new))
    sim.shell("${CC:-cc} -w -static -nostdlib -fno-stack-protector bare_raft.c -o bare_raft")


def shrink(sim, statements):
    """Returns the actions of the shrunk scenario, which must have the signature of its input."""
    (sim.work / "long.scn").write_text((HEAD + statements).replace("; ", "\n") + "\n")
    signature = re.search(r'"signature": ?"([^"]+)"', sim.json(f"replay long.scn {NODE}", None).out)[1]
    sim.run(f"shrink long.scn {NODE} -j 1 -o short.scn")
    sim.still_fails(f"short.scn {NODE}")
    text = (sim.work / "short.scn").read_text()
    assert f'kept "{signature}' in text
    lines = (line.partition("#")[0].strip() for line in text.splitlines())
    return [line for line in lines if line and not re.match("title|reference|kept|seed|set|node|cluster|expect", line)]


def test_a_bug_that_needs_a_full_batch_gets_a_small_one(sim):
    """The leader commits by counting copies. That shows only if a batch ends before the entry of its own term."""
    build(sim, ("bare_raft.c", "index > commit && entries[index].term == term;", "index > commit;"),
          ("bare_raft.c", "if (next[peer] != previous", "advance_commit(); if (next[peer] != previous"),
          ("bare_raft.c", "BATCH_MAX = 16", "BATCH_MAX = 32"),
          ("bare_raft.c", "static int self,", "static int batch, self,"),
          ("bare_raft.c", "missing < BATCH_MAX ? missing : BATCH_MAX", "missing < batch ? missing : batch"),
          ("bare_raft.c", "    self = *arguments[1] - '0' + (stack[0] > 3 ? SUCCESSOR : 0);",
           "    self = *arguments[1] - '0', batch = *arguments[3] == '2' ? 2 : BATCH_MAX;"),
          ("bare_raft.server", "{count}\nclient", "{count} {batch}\nclient"),
          ("bare_raft.server", " leave join", ""),
          ("bare_raft.server", "[join]\nserver = ./bare_raft {id} {count} successor", "[options]\nbatch = 32 2"))
    writes = "".join(f"after 3ms put n1 k{i} v{i}; " for i in range(3, 38))
    actions = shrink(sim, f"{NOISE}elect n1; run 100ms; isolate n1; {writes}run 50ms; crash n1; restart n1; heal; "
                          "isolate n3; elect n1; run 500ms")
    assert len(actions) <= 15, actions
    assert "set option batch 2" in (sim.work / "short.scn").read_text()


def test_an_outline_with_another_failure_gets_another_candidate(sim):
    """A candidate that has the key k9 dies. How it dies depends on its id and its age, and no outline is as old as the input."""
    death = """if (*value_before(last + 1, "k9") && (self == 2) == (now_ms() - started_ms > 20000)) __builtin_trap();
               require(!*value_before(last + 1, "k9"));"""
    build(sim, ("bare_raft.c", "static long journal,", "static long started_ms, journal,"),
          ("bare_raft.c", "    recover();", "    recover(), started_ms = now_ms();"),
          ("bare_raft.c", "    count_vote(self);", f"    count_vote(self); {death}"))
    actions = shrink(sim, f"{NOISE}elect n1; put n1 k9 v9; run 30s; isolate n1; timeout n2; run 20ms")
    assert len(actions) <= 5 and not re.search(r"\d\ds|\d{5}ms|\d{8}us", " ".join(actions)), actions
