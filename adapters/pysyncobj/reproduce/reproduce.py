#!/usr/bin/env python3
"""Reproduces bugs of PySyncObj 0.3.17 with only the library: its own files in a temporary directory, and a transport that
delivers in order. The library's clock is replaced, so that nothing depends on speed. None of these has been reported upstream.

    pip install pysyncobj==0.3.17 && python3 reproduce.py

It prints a line for each bug that occurs, and then exits with 1.
"""
# mypy: allow-subclassing-any, allow-untyped-decorators
import sys
import tempfile
from collections import defaultdict, deque
from contextlib import suppress
from typing import Any
from unittest.mock import patch

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, SyncObjConsumer, replicated, syncobj  # type: ignore
from pysyncobj.node import Node  # type: ignore
from pysyncobj.transport import Transport  # type: ignore


class Values(SyncObjConsumer):
    def __init__(self) -> None:
        super().__init__()
        self.values: list[str] = []

    @replicated
    def add(self, value: str) -> None:
        self.values.append(value)


class Link(Transport):
    def __init__(self, cluster: Cluster, name: str) -> None:
        super().__init__(None, None, None)
        self.cluster, self.name = cluster, name

    def send(self, node: Node, message: dict[str, Any]) -> bool:
        self.cluster.queues[self.name, node.id].append(message)
        return True


class Cluster:
    """Nodes that are named by letters, of which a is the first leader. Each has its own clock, which only wait() advances."""

    def __init__(self, directory: str, names: str) -> None:
        self.directory, self.names = directory, names
        self.queues: dict[tuple[str, str], deque[dict[str, Any]]] = defaultdict(deque)
        self.clocks = dict.fromkeys(names, 0.0)
        self.links = {name: Link(self, name) for name in names}
        self.states: dict[str, Values] = {}
        self.nodes: dict[str, SyncObj] = {}
        self.acknowledged: list[str] = []
        for name in names:
            self.start(name)
        self.wait("a", 2)
        self.settle(names)

    def enter(self, name: str) -> None:
        syncobj.monotonicTime = lambda: self.clocks[name]

    def start(self, name: str) -> None:
        """Starts a node, or replaces it without a shutdown, as if its process had been killed."""
        self.enter(name)
        options = SyncObjConf(autoTick=False, useFork=False, journalFile=f"{self.directory}/{name}.journal",
                              fullDumpFile=f"{self.directory}/{name}.dump")
        peers = [Node(peer) for peer in self.names if peer != name]
        self.states[name] = Values()
        self.nodes[name] = SyncObj(Node(name), peers, options, [self.states[name]], nodeClass=Node, transport=self.links[name])
        for peer in peers:
            self.links[name]._onNodeConnected(peer)
        self.wait(name, 0)

    def wait(self, name: str, seconds: float = 0.11) -> None:
        """Ticks after that time. The default is just over the period of heartbeats, and two seconds start an election."""
        self.clocks[name] += seconds
        self.enter(name)
        self.nodes[name].doTick()

    def deliver(self, sender: str, receiver: str) -> None:
        self.enter(receiver)
        self.links[receiver]._onMessageReceived(Node(sender), self.queues[sender, receiver].popleft())
        self.wait(receiver, 0)

    def settle(self, names: str) -> None:
        while pairs := [(sender, receiver) for sender in names for receiver in names if self.queues[sender, receiver]]:
            self.deliver(*pairs[0])

    def propose(self, name: str, value: str) -> None:
        def done(result: None, reason: int) -> None:
            if reason == FAIL_REASON.SUCCESS:
                self.acknowledged.append(value)

        self.states[name].add(value, callback=done)
        self.wait(name, 0)

    def commit(self, names: str, *values: str) -> None:
        """The first of these nodes, their leader, commits the values with the others."""
        for value in values:
            self.propose(names[0], value)
        self.wait(names[0])
        self.settle(names)

    def dump(self, name: str) -> None:
        self.nodes[name].forceLogCompaction()
        self.wait(name, 0)

    def survives(self, value: str, names: str) -> bool:
        """The other nodes fail for good. Returns whether the value is applied once these have a leader."""
        self.queues.clear()
        while not self.nodes[names[0]]._isLeader():
            names = names[::-1]
            self.wait(names[0], 2)
            self.settle(names)
        self.commit(names, "later")
        for _ in range(5):  # Each heartbeat removes one conflicting entry of a follower.
            self.commit(names)
        assert "later" in self.states[names[0]].values
        return value in self.states[names[0]].values


def snapshot_chunk_commits(c: Cluster) -> str | None:
    """Every append_entries raises the commit index, also one with a chunk of a snapshot, which compares no logs."""
    c.propose("a", "lost")
    c.wait("b", 2)
    c.settle("bc")
    c.commit("bc", "x", "y", "z")
    c.dump("b")
    c.wait("b", 0)
    c.queues.clear()
    c.wait("b")
    c.settle("ab")  # a refuses the heartbeat.
    c.wait("b")
    c.deliver("b", "a")
    if "lost" in c.acknowledged:
        return f"a acknowledged and applied {c.states['a'].values}, but b applied {c.states['b'].values}"
    return None


def restart_after_dump(c: Cluster) -> str | None:
    """A journal that does not start at the dump is cleared, with its entries above the dump."""
    c.commit("abc", "x")
    c.commit("ab", "kept")
    c.dump("b")
    c.start("b")
    return "the acknowledged value is lost" if "kept" in c.acknowledged and not c.survives("kept", "bc") else None


def crash_while_trimming(c: Cluster) -> str | None:
    """The journal is trimmed in place: it is cleared, and the entries to keep are added again."""
    c.commit("abc", "x")
    c.commit("ab", "kept")
    c.dump("b")
    with suppress(SystemExit), patch("pysyncobj.journal.FileJournal.add", side_effect=SystemExit):
        c.wait("b", 0)  # The process is killed before the first entry is added.
    c.start("b")
    return "the acknowledged value is lost" if "kept" in c.acknowledged and not c.survives("kept", "bc") else None


def stale_snapshot(c: Cluster) -> str | None:
    """A follower installs any snapshot, even if its log and its commit index are ahead of it."""
    c.commit("ab", "x", "y")
    c.dump("a")
    c.queues.clear()
    for _ in range(2):
        c.wait("a")
        c.deliver("a", "c")  # c refuses two heartbeats, and each refusal makes a send the snapshot.
    c.propose("a", "kept")
    for _ in range(2):
        c.deliver("c", "a")
        c.wait("a")
    while c.queues["a", "c"]:
        if c.queues["a", "c"][0].get("entries") and "kept" in c.acknowledged:
            break  # a fails before it has sent the entry again.
        c.deliver("a", "c")
        while c.queues["c", "a"]:
            c.deliver("c", "a")
    return "the acknowledged value is lost" if "kept" in c.acknowledged and not c.survives("kept", "cb") else None


def repeated_batch(c: Cluster) -> str | None:
    """A follower deletes all entries after prevLogIdx, even if none conflicts with the request."""
    for value in "x" * 40_000, "y" * 40_000, "z" * 40_000, "kept":  # These need two batches of 64 KiB.
        c.propose("a", value)
    c.wait("a")
    c.queues.clear()
    for _ in range(2):
        c.wait("a")
        c.deliver("a", "c")  # c refuses two heartbeats, and each refusal makes a send all entries.
    for _ in range(2):
        c.deliver("c", "a")
        c.wait("a")
    while "kept" not in c.acknowledged:
        c.deliver("a", "c")
        while c.queues["c", "a"]:
            c.deliver("c", "a")
    c.deliver("a", "c")  # a fails after the first batch of the second copy.
    return "the acknowledged value is lost" if not c.survives("kept", "cb") else None


def reply_of_earlier_term(c: Cluster) -> str | None:
    """The reply to an append has no term, so a leader that is elected again counts it. This needs five nodes."""
    for value in "xyz":
        c.propose("a", value)
    c.wait("a")
    c.deliver("a", "b")
    late_reply = c.queues["b", "a"].popleft()  # Nothing else travels from b to a until it arrives.
    c.queues.clear()
    for leader in "ca":  # c replaces the three entries at a.
        c.wait(leader, 2)
        c.settle("acde")
    c.commit("ac", "kept")
    c.queues["b", "a"].append(late_reply)
    c.deliver("b", "a")
    return "the acknowledged value is lost" if "kept" in c.acknowledged and not c.survives("kept", "dbe") else None


def reply_to_earlier_process(c: Cluster) -> str | None:
    """The ids of forwarded commands begin at 1 in every process, so a reply from before a restart matches another command."""
    c.wait("c", 2)
    c.deliver("c", "a")  # a knows no leader now, so it keeps the command that b forwards.
    c.queues.clear()
    c.propose("b", "old")
    c.deliver("b", "a")
    c.start("b")
    c.propose("b", "new")
    c.wait("a", 2)
    c.deliver("a", "b")
    c.deliver("b", "a")  # a wins, appends "old", and replies.
    c.deliver("a", "b")
    c.queues["b", "a"].clear()  # b forwards "new" on a connection that breaks.
    c.settle("abc")
    for _ in range(2):
        c.commit("abc")
    return "the acknowledged value is lost" if "new" in c.acknowledged and not c.survives("new", "abc") else None


def large_command(c: Cluster) -> str | None:
    """The leader finds the last piece of a large entry by the length of its command, but cuts up the longer pickle of the entry."""
    c.propose("a", "\u00e9" * 50_000)  # Pickling doubles each byte above 127.
    c.wait("a")
    try:
        c.settle("abc")
    except (EOFError, UnicodeDecodeError) as error:
        return f"a follower cannot decode the entry: {type(error).__name__}"
    return None


def main() -> int:
    status = 0
    for case in (snapshot_chunk_commits, restart_after_dump, crash_while_trimming, stale_snapshot, repeated_batch,
                 reply_of_earlier_term, reply_to_earlier_process, large_command):
        with tempfile.TemporaryDirectory() as directory:
            if result := case(Cluster(directory, "abcde" if case is reply_of_earlier_term else "abc")):
                print(f"{case.__name__}: {result}")
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
