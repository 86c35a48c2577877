"""Decodes the NetworkTransport of hashicorp/raft, in which a request is a type and a map in MessagePack, and a reply an error and a map."""
from __future__ import annotations

from collections import deque
from collections.abc import AsyncIterator
from typing import Any

import msgpack  # type: ignore

from raftsim_messages import Accepted, Append, Heartbeat, Message, Rejected, Snapshot, Stream, Vote, VoteReply

APPEND_ENTRIES, REQUEST_VOTE, INSTALL_SNAPSHOT, TIMEOUT_NOW, REQUEST_PRE_VOTE = range(5)


class Values:
    def __init__(self, stream: Stream) -> None:
        self.stream, self.unpacker = stream, msgpack.Unpacker(raw=True, strict_map_key=False)

    async def next(self) -> Any:
        while True:
            for value in self.unpacker:
                return value
            self.unpacker.feed(await self.stream.read_some())


def request(kind: int, m: dict[bytes, Any]) -> Message | None:
    if kind == APPEND_ENTRIES:
        entries = [(entry[b"Term"], entry[b"Data"] or b"") for entry in m[b"Entries"] or []]
        if not entries and m[b"PrevLogEntry"] == 0:
            return Heartbeat(m[b"Term"], m[b"LeaderCommitIndex"])
        return Append(m[b"Term"], m[b"PrevLogEntry"], m[b"PrevLogTerm"], entries, m[b"LeaderCommitIndex"])
    if kind in (REQUEST_VOTE, REQUEST_PRE_VOTE):
        return Vote(m[b"Term"], m[b"LastLogIndex"], m[b"LastLogTerm"], kind == REQUEST_PRE_VOTE)
    return Snapshot(m[b"Term"], m[b"LastLogIndex"], m[b"LastLogTerm"]) if kind == INSTALL_SNAPSHOT else None


def reply(asked: Message, m: dict[bytes, Any]) -> Message:
    """The sender takes a success for one of its own term, whatever term the reply has."""
    if isinstance(asked, Vote):
        return VoteReply(asked.term if m[b"Granted"] else m[b"Term"], m[b"Granted"], asked.is_pre_vote)
    if not m[b"Success"]:
        if isinstance(asked, Append) and m[b"Term"] == asked.term:
            return Rejected(asked.term, asked.previous_index, m[b"LastLog"])
        return Rejected(m[b"Term"])
    if isinstance(asked, Append):
        return Accepted(asked.term, asked.previous_index + len(asked.entries))
    return Accepted(asked.term, asked.last_index if isinstance(asked, Snapshot) else 0)


async def first_request(stream: Stream, values: Values) -> tuple[int, dict[bytes, Any]] | None:
    """A server may share its port with other protocols, and then begins a connection with a byte of its own choice."""
    head = await stream.read(2)
    if not 0x80 <= head[1] <= 0x8f:  # These begin a small map.
        head = head[1:] + await stream.read(1)
    if head[0] > REQUEST_PRE_VOTE or not 0x80 <= head[1] <= 0x8f:
        return None
    values.unpacker.feed(head[1:])
    try:
        m = await values.next()
    except (ValueError, TypeError):
        return None
    return (head[0], m) if b"ProtocolVersion" in m else None


async def decode(stream: Stream) -> AsyncIterator[Message]:
    requests, values = stream.shared.setdefault("requests", deque()), Values(stream)
    if not stream.is_dialer:
        while stream.shared.get("is_raft"):
            error, m, asked = await values.next(), await values.next(), requests.popleft()
            if asked is not None and not error:
                yield reply(asked, m)
        return
    call = await first_request(stream, values)
    while call is not None:
        stream.shared["is_raft"] = True
        requests.append(message := request(*call))
        if message is not None:
            yield message
        # Raw bytes follow a snapshot's request, and its connection is not used again.
        call = None if call[0] == INSTALL_SNAPSHOT else (await values.next(), await values.next())
