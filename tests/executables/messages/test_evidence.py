"""The evidence of a server's finding names the node, the message or the fault that leads to its bug."""

import re
from collections.abc import Callable

import pytest
from support.simulator import Simulator

type Template = Callable[[str, str, str], None]


def replay(sim: Simulator, statements: str, status: int) -> str:
    (sim.work / "case.scn").write_text("cluster 3\n" + statements.replace("; ", "\n") + "\n")
    return " ".join(sim.run("replay case.scn --node sample/sample.server", status).out.split())


# ---- stalls ----

STALL = "set election-timeout 500ms..1s; set stall-limit 10; elect n1; put n1 k1 v1; run 200ms; "


def test_a_stall_without_a_leader_cites_the_refused_votes(sim: Simulator, template: Template) -> None:
    template("server.py", '        if self.vote in ("", peer) and',
             '        if length > 1:\n            self.send(peer, "refusal")\n        elif self.vote in ("", peer) and')
    template("server.py", "    def on_vote(", "    def on_refusal(self, peer):\n        pass\n\n    def on_vote(")
    template("decoder.py", '    elif kind == "vote":',
             '    elif kind == "refusal":\n        yield VoteReply(term, False)\n    elif kind == "vote":')
    out = replay(sim, STALL + "crash n1; restart n1; liveness", 3)
    assert re.search(r"no node leads; since step \d+, the decoder has seen [1-9]\d* requests for a vote, 0 granted and [1-9]", out)
    assert re.search(r"(n\d) sent (n\d): vote term (\d+) last .* \2 sent \1: vote-reply term \3 refused", out)


def test_a_stall_names_its_leader(sim: Simulator, template: Template) -> None:
    template("server.py", "        elif self.leader != self.name:", "        elif self.leader != self.name or len(self.log) > 2:")
    out = replay(sim, STALL + "liveness", 3)
    assert "n1 has acted as the leader of term 1 since step" in out
    assert "no node leads" not in out and "a later term" not in out and "silences" not in out
    assert "slow links" not in out and "has closed" not in out


def test_a_stall_names_the_connections_that_are_still_silent(sim: Simulator, template: Template) -> None:
    sim.shell('patch -s -p1 -d sample <"$ROOT/tests/executables/programs/tcp.patch"')
    template("server.py", "TCP_USER_TIMEOUT, SILENCE_MS", "TCP_NODELAY, 1")
    silences = "".join(f"silence n{a} from n{b}; " for a in "123" for b in "123" if a != b)
    out = replay(sim, f"set tcp-model linux; {STALL}{silences}run 3s; liveness", 3)
    assert "the server of n1 has connections with n2,n3 that a fault still silences" in out


def test_a_stall_names_its_slow_links_and_closing_connections(sim: Simulator, template: Template) -> None:
    """After a restart, the server closes each connection before it sends anything."""
    sim.shell('patch -s -p1 -d sample <"$ROOT/tests/executables/programs/tcp.patch"')
    template("server.py", "self.links[peer].sendall(line)", "self.links.pop(peer) if IS_RESTART else self.links[peer].sendall(line)")
    template("server.py", "PORT = 7000", "PORT, IS_RESTART = 7000, os.path.exists('state')")
    out = replay(sim, f"set latency 30ms..35ms; {STALL}crash all; restart all; outside n2; liveness", 3)
    assert "slow links: n1 -- n3; a packet takes 30 to 35 ms, and an election timeout at least 500 ms" in out
    assert re.search(r"n1 has closed \d+ connections to port 7001 of n3, all before a reply had reached n1", out)
    assert re.search(r"cannot reach port 7001 of n2 \(no answer, \d+ times\), which raftsim keeps away on purpose", out)


# ---- replies ----

def test_a_reply_cites_the_append_that_it_answers(sim: Simulator, template: Template) -> None:
    """The second append arrives while the follower syncs the first one."""
    template("server.py", " and (last_term, length) >= (self.log[-1][0], len(self.log))", "")
    out = replay(sim, "elect n1; isolate n3; put n1 k1 v1; expect result n1 k1 ok within 100ms; crash n1; heal; elect n3; run 1s", 1)
    assert re.search(r"n2 sent n1: append-reply term 1 accepted 2 [^:]*: append term 1 [^;]*?entries \S*1/2", out), out


# ---- checksums ----

AGREEMENT = "elect n1; put n1 k1 v1; run 300ms; call n1 checksum; call n2 checksum; run 100ms; "


@pytest.mark.parametrize("asked", ["n1 n3 n2", "n1 n2", "n2 n3"])
def test_different_checksums_name_the_odd_node_and_its_snapshot(sim: Simulator, template: Template, asked: str) -> None:
    template("server.py", "        first = self.next[peer]\n", """        first = self.next[peer]
        if first == 3 <= self.commit and peer == "n2":
            self.send(peer, "snapshot", self.commit, self.term)
""")
    template("server.py", "    def on_vote(",
             '    def on_snapshot(self, peer, *arguments):\n        self.values["k9"] = "v9"\n\n    def on_vote(')
    template("decoder.py", "Message, Stream", "Message, Snapshot, Stream")
    template("decoder.py", '    elif kind == "vote":',
             '    elif kind == "snapshot":\n        yield Snapshot(term, *arguments)\n    elif kind == "vote":')
    calls = "".join(f"call {node} checksum; run 10ms; " for node in asked.split())
    out = replay(sim, AGREEMENT + "cut n1 -> n2; put n1 k2 v2; run 150ms; heal; run 300ms; " + calls + "run 10ms", 1)
    assert "n2 is the odd node: n1 n3 agree on another state at index 3" in out
    assert re.search(r"n2 last agreed with n1 at index 2, in step \d+; since then, it was sent a snapshot, last in step \d+ with index 3, "
                     "and has not restarted", out)


def test_without_a_majority_both_nodes_are_described(sim: Simulator, template: Template) -> None:
    template("server.py", "self.values[key] = value[0]", 'self.values[key] = value[0] + (self.name if key == "k2" else "")')
    out = replay(sim, AGREEMENT + "crash n2; restart n2; put n1 k2 v2; run 400ms; call n2 checksum; call n3 checksum; run 50ms", 1)
    assert "no majority of checksums shows which node is wrong" in out and "odd node" not in out
    assert re.search(r"n2 last agreed with n1 at index 2, in step \d+; since then, it was sent no snapshot, and has restarted", out)
    assert "n3 has no earlier checksum in common with another node; in this run, it was sent no snapshot, and has not restarted" in out


# ---- the state of the nodes ----

def test_a_server_has_no_applied_index(sim: Simulator, template: Template) -> None:
    out = replay(sim, "elect n1; put n1 k1 v1; run 200ms; expect result n1 k1 refused", 1)
    assert "node state n1 up n2 up" in out and "applied" not in out
