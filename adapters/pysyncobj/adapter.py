#!/usr/bin/env python3
"""Runs the unmodified PySyncObj, with its own journal and snapshot code, on raftsim's network, disk and clock."""
# mypy: allow-subclassing-any, allow-untyped-decorators
import copy
import gzip
import os
import pickle
from collections.abc import Callable
from functools import lru_cache
from types import SimpleNamespace
from typing import Any

import raftsim
from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, SyncObjConsumer, journal, replicated, serializer, syncobj  # type: ignore
from pysyncobj.node import Node  # type: ignore
from pysyncobj.transport import Transport  # type: ignore
from raftsim import Config, Host, Promise, current
from raftsim.values import Capability

ROLES: tuple[raftsim.Role, ...] = ("follower", "candidate", "leader")
KINDS = {"request_vote": "vote", "response_vote": "vote-reply", "append_entries": "append", "next_node_idx": "append-reply",
         "apply_command": "forward", "apply_command_response": "forward-reply", "timeout_now": "timeout-now"}
CAPABILITIES: list[Capability] = ["snapshots", "next_indexes", "timer_resets", "disconnects", "shutdowns"]
REFUSALS = FAIL_REASON.QUEUE_FULL, FAIL_REASON.MISSING_LEADER, FAIL_REASON.DISCARDED, FAIL_REASON.NOT_LEADER, FAIL_REASON.REQUEST_DENIED
# Two to four usual commands fill this batch, and the largest ones exceed it. The default of 64 KiB seldom splits a run's entries.
SMALL_BATCH_BYTES = 256
DEFAULT_BATCH_BYTES: int = SyncObjConf().appendEntriesBatchSizeBytes
COMMAND_MAX = 4096  # A new journal has 1 KiB, and grows by doubling.
# The queues of a cluster that has waited for a leader must fit into the simulator's log, so they are shorter than the default.
# Except for that and tick-delay-ms, which delays doTick(), each option starts with the default of its field of SyncObjConf.
OPTIONS = {"use-batch": (1, 0), "wait-for-leader": (1, 0), "queue-size": (100, 2), "fork": (1, 0), "compaction-entries": (5000, 16),
           "compaction-seconds": (300, 1), "snapshot-chunk-bytes": (65536, 512), "fallback-elections": (0, 2), "tick-delay-ms": (0, 5)}
DEADLINE, LATE_TICK, CHILD, RECONNECT = range(4)  # The timers. Each peer adds its id to the last one.


class Mapping:
    """The part of mmap.mmap that the journal uses. A store is a write that is not synced."""

    def __init__(self, file: int, length: int) -> None:
        self.host, self.file = current(), file
        self.data = bytearray(self.host.pread(file, 1 << 30, 0))

    def size(self) -> int:
        return len(self.data)

    def resize(self, size: int) -> None:
        self.host.truncate(self.file, size)
        self.data = self.data[:size].ljust(size, b"\0")

    def __getitem__(self, part: slice) -> bytes:
        return bytes(self.data[part])

    def __setitem__(self, part: slice, data: bytes) -> None:
        if part.stop > len(self.data):
            raise IndexError("mmap slice assignment is wrong size")
        self.data[part] = data
        self.host.pwrite(self.file, data, part.start)

    def flush(self) -> None:
        self.host.sync(self.file)

    def close(self) -> None:
        """The journal closes the file itself."""


class ChildExit(BaseException):
    """Ends the child of a fork. Like os._exit(), it passes the library's handlers."""


class ForkingSerializer(serializer.Serializer):
    """Stands in for fork(): a copy of the serializer, with the data of that moment, writes the dump in a later event."""

    WRITE_US = 20_000
    child: Callable[[], None] | None = None
    status = 0

    def serialize(self, data: Any, index: int) -> None:
        before = copy.copy(self)

        def fork() -> int:
            self.child = lambda: before.run_child(data, index)
            current().set_timer(CHILD, self.WRITE_US)
            return 1

        serializer.os = SimpleNamespace(fork=fork)
        super().serialize(data, index)

    def run_child(self, data: Any, index: int) -> None:
        def leave(status: int) -> None:
            raise ChildExit(status)

        serializer.os = SimpleNamespace(fork=lambda: 0, _exit=leave)
        super().serialize(data, index)

    def finish_child(self) -> None:
        child, self.child = self.child, None
        assert child is not None
        try:
            child()
        except ChildExit as end:
            self.status = end.args[0]

    def checkSerializing(self) -> Any:
        serializer.os = SimpleNamespace(fork=None, WNOHANG=os.WNOHANG, waitpid=lambda pid, flags: (0 if self.child else pid, self.status))
        return super().checkSerializing()


def replace_system() -> None:
    """Replaces the names through which the library's modules reach the operating system."""
    journal.open = serializer.open = raftsim.open
    journal.mmap = SimpleNamespace(mmap=Mapping)
    journal.os = syncobj.os = SimpleNamespace(path=SimpleNamespace(exists=lambda path: current().exists(path),
                                                                   isfile=lambda path: current().exists(path)))
    serializer.atomicReplace = lambda source, target: current().rename(source, target)
    journal.shutil = SimpleNamespace(move=serializer.atomicReplace)
    # A dump must not contain the real time, and compressing it would only slow down campaigns.
    serializer.gzip = SimpleNamespace(GzipFile=lambda fileobj, mode=None: gzip.GzipFile("", fileobj.mode, 0, fileobj, mtime=0))
    # Each start, and so each probe, searches these objects for replicated methods. Only the names that can match are listed.
    syncobj.dir = lambda target: [name for name in vars(type(target)) if name.startswith("run")]
    syncobj.monotonicTime = lambda: current().now()
    syncobj.random = SimpleNamespace(random=lambda: current().random.random())
    syncobj.Serializer = ForkingSerializer
    syncobj.PIPE_NOTIFIER_ENABLED = False  # It only wakes the poller for a new command.
    syncobj.createPoller = lambda kind: SimpleNamespace(poll=lambda timeout: None)


class Network(Transport):
    """TCP loses only the end of a stream. Once a packet is lost, so is the rest of what its sender wrote in the same event."""

    def __init__(self, host: Host, promise: Callable[[int, dict[str, Any]], Promise | None]) -> None:
        super().__init__(None, None, None)
        self.host, self.promise = host, promise
        self.event = host.config.seed  # It differs between incarnations.
        self.sent: dict[int, int] = {}  # The number of packets to each peer in this event.
        self.expected: dict[int, tuple[int, int]] = {}

    def end_event(self) -> None:
        self.event += 1
        self.sent.clear()

    def send(self, node: Node, message: dict[str, Any]) -> bool:
        position = self.sent.get(node.id, 0)
        self.sent[node.id] = position + 1
        label = describe(message) if self.host.config.is_tracing else ""
        self.host.send(node.id, pickle.dumps((self.event, position, message)), label, self.promise(node.id, message))
        return True

    def receive(self, sender: int, packet: bytes) -> dict[str, Any]:
        event, position, message = pickle.loads(packet)
        if position == 0 or self.expected.get(sender) == (event, position):
            self.expected[sender] = event, position + 1
            self._onMessageReceived(Node(sender), message)
        return dict(message)


def describe(message: dict[str, Any]) -> str:
    words = ["snapshot" if "serialized" in message else KINDS[message["type"]]]
    words += [f"{name} {value}" for name, value in message.items() if isinstance(value, int)]
    if "entries" in message:
        words.append(f"entries {len(message['entries'])}")
    if message.get("serialized"):
        words.append(f"bytes {len(message['serialized'][0])}")
    return " ".join(words)


def is_full_default_batch(message: dict[str, Any]) -> bool:
    return sum(len(data) for data, _, _ in message.get("entries", ())) >= DEFAULT_BATCH_BYTES


class Machine(SyncObjConsumer):
    """Passes the replicated state on to the host's state machine."""

    @replicated
    def run(self, command: bytes) -> None:
        current().apply(self._syncObj.raftLastApplied + 1, command)

    def _serialize(self) -> tuple[int, bytes]:
        return self._syncObj.raftLastApplied, current().snapshot()

    def _deserialize(self, data: tuple[int, bytes]) -> None:
        current().restore(*data)


@lru_cache(maxsize=1024)
def command_id(data: bytes) -> int:
    """An entry is a type byte and, for a call, the pickled method and arguments."""
    return raftsim.Command.id_of(pickle.loads(data[1:])[1][0]) if data[0] == 0 else 0


def configuration(host: Host, config: Config) -> SyncObjConf:
    defaults, election_max = SyncObjConf(), max(config.election_max_us, config.election_min_us + 1) / 1e6
    return SyncObjConf(
        autoTick=False, journalFile="journal", fullDumpFile="dump",
        raftMinTimeout=config.election_min_us / 1e6, raftMaxTimeout=election_max, connectionTimeout=election_max,
        appendEntriesPeriod=min(config.heartbeat_us, config.election_min_us // 4) / 1e6,
        leaderFallbackTimeout=host.option("fallback-elections") * election_max or defaults.leaderFallbackTimeout,
        appendEntriesBatchSizeBytes=SMALL_BATCH_BYTES if config.batch_max == 1 else DEFAULT_BATCH_BYTES,
        appendEntriesUseBatch=host.option("use-batch") == 1,
        commandsWaitLeader=host.option("wait-for-leader") == 1, commandsQueueSize=host.option("queue-size"),
        useFork=host.option("fork") == 1, logCompactionBatchSize=host.option("snapshot-chunk-bytes"),
        logCompactionMinEntries=host.option("compaction-entries"), logCompactionMinTime=host.option("compaction-seconds"))


class Server(raftsim.Node):
    # The library never syncs, so with power losses that one finding would hide all others.
    declaration = raftsim.Declaration(level=3, requirements=["ordered_links", "no_power_loss"], variations=["forwards"],
                                      command_max=COMMAND_MAX, options=OPTIONS,
                                      capabilities=[*CAPABILITIES, "transfers"] if hasattr(SyncObj, "transferLeadership") else CAPABILITIES)

    def __init__(self, host: Host, config: Config) -> None:
        super().__init__(host, config)
        peers = [Node(peer) for peer in sorted(config.voters - {config.id})] if config.id in config.voters else []
        self.network, self.machine = Network(host, self.promise), Machine()
        self.raft = SyncObj(Node(config.id), peers, configuration(host, config), [self.machine], nodeClass=Node, transport=self.network)
        self.is_tick_due = False
        for peer in peers:
            self.network._onNodeConnected(peer)
        self.tick()

    def private(self, name: str) -> Any:
        return getattr(self.raft, "_SyncObj__" + name)

    def last_index(self) -> int:
        return int(self.private("raftLog")[-1][1])

    def tick(self) -> None:
        """The library's own loop ticks after each packet, and periodically. Of the periodic ticks, only those at a deadline are needed."""
        start_us, dumper = self.host.now_us(), self.private("serializer")
        self.raft.doTick()
        # A leader spins for a whole heartbeat interval while its dump is written. That moves only its own clock, but the child ends too.
        if dumper.child is not None and self.host.now_us() - start_us >= dumper.WRITE_US:
            self.host.cancel_timer(CHILD)
            dumper.finish_child()
        self.network.end_event()
        deadline = self.private("newAppendEntriesTime" if self.raft._isLeader() else "raftElectionDeadline")
        self.host.set_timer(DEADLINE, max(int(deadline * 1e6) - self.host.now_us(), 0) + 2)

    def tick_soon(self) -> None:
        """With a delay, several packets and commands share a tick, which commits and applies for all of them."""
        delay_ms = self.host.option("tick-delay-ms")
        # An election that a transfer asks for must begin in this event, or it would count as an early timeout.
        if delay_ms == 0 or self.private("raftElectionDeadline") == 0:
            self.tick()
            return
        self.network.end_event()
        if not self.is_tick_due:
            self.is_tick_due = True
            self.host.set_timer(LATE_TICK, delay_ms * 1000)

    def timer(self, timer: int) -> None:
        if timer == CHILD:  # The library notices the end of its child at its next tick.
            self.private("serializer").finish_child()
            return
        if timer > RECONNECT:
            self.network._onNodeConnected(Node(timer - RECONNECT))
            return
        self.is_tick_due &= timer != LATE_TICK
        self.tick()

    def receive(self, sender: int, packet: bytes) -> None:
        _, last, last_term = self.private("raftLog")[-1]
        message = self.network.receive(sender, packet)
        # A known bug: entries of the leader's own term cannot conflict with its request. With small batches the checks report the
        # consequences. Those of a full default batch would need known findings without any condition, so the cause is reported.
        if is_full_default_batch(message) and last_term == message["term"] and message["entries"][-1][1] == self.last_index() < last:
            self.host.panic("full-batch-deletes-later-entries", f"a full batch has deleted the entries {self.last_index() + 1}..{last}")
            return
        # The library starts no election without a connection. A transfer's request proves one, even if its timer has not fired yet.
        if message["type"] == "timeout_now" and not self.private("connectedNodes"):
            self.network._onNodeConnected(Node(sender))
        self.tick_soon()

    def disconnected_from(self, peer: int) -> None:
        """The library sends no entries to that peer until the transport has connected again, which here takes one heartbeat."""
        self.network._onNodeDisconnected(Node(peer))
        self.host.set_timer(RECONNECT + peer, self.config.heartbeat_us)

    def begin_shutdown(self) -> None:
        self.raft.destroy()
        self.host.exit()

    def promise(self, to: int, message: dict[str, Any]) -> Promise | None:
        kind = message["type"]
        if kind in ("request_vote", "response_vote"):
            return Promise("vote", message["term"], self.config.id if kind == "request_vote" else to)
        if kind == "next_node_idx" and message["success"]:
            index = message["next_node_idx"] - 1
            return Promise("append", self.raft._getTerm(), last=index, last_term=self.entry(index).term)
        return None

    def reply(self, request: int, reason: int) -> None:
        leader = self.raft._getLeader()
        if reason in REFUSALS:
            self.host.reply(request, "refused", leader.id if leader else 0)
        else:
            self.host.reply(request, "ok" if reason == FAIL_REASON.SUCCESS else "unknown")

    def propose(self, request: int, command: bytes) -> None:
        self.machine.run(command, callback=lambda result, reason: self.reply(request, reason))
        self.tick_soon()

    def transfer(self, request: int, target: int) -> None:
        self.raft.transferLeadership(Node(target), lambda result, reason: self.reply(request, reason))
        self.tick_soon()

    def compact(self) -> None:
        self.raft.forceLogCompaction()
        self.tick()

    def status(self) -> raftsim.Status:
        log, leader = self.private("raftLog"), self.raft._getLeader()
        return raftsim.Status(role=ROLES[self.private("raftState")], term=self.raft._getTerm(), vote=self.private("votedForNodeId") or 0,
                              leader=leader.id if leader else 0, commit=self.raft.raftCommitIndex, base=log[0][1], base_term=log[0][2],
                              last=log[-1][1], match=self.by_peer("raftMatchIndex"), next=self.by_peer("raftNextIndex"))

    def by_peer(self, name: str) -> dict[int, int] | None:
        return {peer.id: index for peer, index in self.private(name).items()} if self.raft._isLeader() else None

    def entry(self, index: int) -> raftsim.Entry:
        log = self.private("raftLog")
        data, _, term = log[index - log[0][1]]
        return raftsim.Entry(term, command_id(data))


if __name__ == "__main__":
    replace_system()
    if "transfers" not in Server.declaration.capabilities:
        del Server.transfer
    raftsim.serve(Server)
