#!/usr/bin/env python3
"""A small Raft in the style of asyncio libraries, with a task for each peer. BUG selects a mistake."""
import asyncio
import os
import pickle
import random
import time
from typing import Any

from raftsim import Command, Config, Declaration, Entry, Host, RecordLog, Role, Status, aio

BUG = os.environ.get("BUG", "")


class Raft(aio.Node):
    declaration = Declaration(level=2, capabilities=["disconnects"])

    def __init__(self, host: Host, config: Config) -> None:
        super().__init__(host, config)
        self.peers = sorted(config.voters - {config.id})
        self.timeout = config.election_min_us / 1e6
        self.role: Role = "follower"
        self.term = self.vote = self.leader = self.commit = self.saves = self.durable_saves = 0
        self.log: list[tuple[int, bytes]] = [(0, b"")]
        self.match: dict[int, int] = {}
        self.waiting: dict[int, asyncio.Future[None]] = {}
        self.disk, records = RecordLog.open(host, "log")
        for record in records:
            self.term, self.vote, index, entries = pickle.loads(record)
            self.log[index:] = entries

    def save(self, index: int) -> None:
        self.disk.append(pickle.dumps((self.term, self.vote, index, self.log[index:])))
        self.saves += 1

    async def flush(self) -> None:
        while (saves := self.saves) > self.durable_saves and BUG != "sync":
            await aio.sync(self.disk)
            self.durable_saves = max(self.durable_saves, saves)

    def postpone_election(self) -> None:
        self.deadline = time.monotonic() + random.uniform(self.timeout, self.config.election_max_us / 1e6)

    def see(self, term: int) -> None:
        if term > self.term:
            self.role, self.leader, self.term, self.vote = "follower", 0, term, 0
            self.save(len(self.log))

    async def start(self) -> None:
        self.postpone_election()
        while self.config.id in self.config.voters:
            await asyncio.sleep(self.deadline - time.monotonic())
            if time.monotonic() >= self.deadline:
                self.postpone_election()
                if self.role != "leader":
                    asyncio.create_task(self.run_election())

    async def run_election(self) -> None:
        self.role, self.leader, self.term, self.vote = "candidate", 0, self.term + 1, self.config.id
        term, votes, last = self.term, 1, (self.log[-1][0], len(self.log))
        self.save(len(self.log))
        await self.flush()
        replies = iter(asyncio.as_completed([aio.call(peer, "vote", (term, last), self.timeout) for peer in self.peers]))
        while 2 * votes <= len(self.config.voters):
            if (reply := next(replies, None)) is None:
                return
            try:
                their_term, is_granted = await reply
            except (TimeoutError, ConnectionError):
                continue
            self.see(their_term)
            votes += is_granted
        if (self.role, self.term) == ("candidate", term):
            self.role, self.leader, self.match = "leader", self.config.id, dict.fromkeys(self.config.voters, 0)
            self.wakeups = {peer: asyncio.Event() for peer in self.peers}
            await asyncio.gather(self.append(b""), *(self.replicate(peer, term) for peer in self.peers))

    async def append(self, command: bytes) -> None:
        self.log.append((self.term, command))
        term, index = self.term, len(self.log) - 1
        self.save(index)
        await self.flush()
        if term == self.term:
            self.acknowledge(self.config.id, index)
            for wakeup in self.wakeups.values():
                wakeup.set()

    async def replicate(self, peer: int, term: int) -> None:
        wakeup, previous, heartbeat = self.wakeups[peer], len(self.log) - 1, self.config.heartbeat_us / 1e6

        async def exchange(at: int) -> None:
            nonlocal previous
            entries = self.log[at + 1:]
            their_term, is_ok, commit = await aio.call(peer, "append", (term, at, self.log[at][0], entries, self.commit), 4 * self.timeout)
            self.see(their_term)
            if term == self.term:
                if is_ok:
                    self.acknowledge(peer, at + len(entries))
                previous = max(self.match[peer], 0 if is_ok else min(commit, at))

        while term == self.term:
            wakeup.clear()
            asyncio.create_task(exchange(previous))  # Nothing retrieves its timeout.
            try:
                await asyncio.wait_for(wakeup.wait(), heartbeat)
            except TimeoutError:
                pass

    def acknowledge(self, peer: int, index: int) -> None:
        self.match[peer] = max(self.match[peer], index)
        index = sorted(self.match.values())[(len(self.match) - 1) // 2]
        if self.log[index][0] == self.term:
            self.commit_to(index)

    def commit_to(self, index: int) -> None:
        while self.commit < index:
            self.commit += 1
            if command := self.log[self.commit][1]:
                self.host.apply(self.commit, command)
            if (applied := self.waiting.pop(Command.id_of(command), None)) is not None:
                applied.set_result(None)

    async def serve(self, sender: int, kind: str, request: Any) -> Any:
        self.see(term := request[0])
        is_ok = term == self.term and (self.grant(sender, *request[1:]) if kind == "vote" else self.follow(sender, *request[1:]))
        await self.flush()
        is_ok = is_ok and term == self.term
        return (self.term, is_ok) if kind == "vote" else (self.term, is_ok, self.commit)

    def grant(self, candidate: int, last: tuple[int, int]) -> bool:
        if self.vote not in (0, candidate) or last < (self.log[-1][0], len(self.log)):
            return False
        self.vote = candidate
        self.save(len(self.log))
        self.postpone_election()
        return True

    def follow(self, leader: int, previous: int, previous_term: int, entries: list[tuple[int, bytes]], commit: int) -> bool:
        self.role, self.leader = "follower", leader
        self.postpone_election()
        if previous >= len(self.log) or self.log[previous][0] != previous_term:
            return False
        for index, entry in enumerate(entries, previous + 1):
            if self.log[index:index + 1] != [entry]:
                self.log[index:] = entries[index - previous - 1:]
                self.save(index)
                break
        self.commit_to(min(commit, previous + len(entries)))
        return True

    async def propose(self, request: int, command: bytes) -> aio.Reply:
        if self.role != "leader":
            return "refused", self.leader
        applied = self.waiting[request] = asyncio.get_running_loop().create_future()
        await self.append(command)
        await applied
        return "ok"

    def status(self) -> Status:
        return Status(self.role, self.term, self.vote, self.leader, self.commit, last=len(self.log) - 1)

    def entry(self, index: int) -> Entry:
        return Entry(self.log[index][0], Command.id_of(self.log[index][1]))


aio.serve(Raft)
