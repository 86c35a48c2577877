"""Decodes etcd's transport, rafthttp: messages of the package raftpb in two kinds of long HTTP responses, and in single posts."""
from __future__ import annotations

import re
import sys
from collections import defaultdict, deque
from collections.abc import AsyncIterator
from typing import Any

import google.protobuf  # type: ignore

from raftsim_messages import Accepted, Append, Heartbeat, Message, Rejected, Snapshot, Stream, Vote, VoteReply

try:
    from google.protobuf.unknown_fields import UnknownFieldSet  # type: ignore
except ModuleNotFoundError:
    raise ImportError(f"it needs protobuf 4.21 or later, and {sys.executable} has {google.protobuf.__version__}") from None
from google.protobuf.empty_pb2 import Empty  # type: ignore

# The fields of raftpb.Message, and its types.
TYPE, TERM, LOG_TERM, INDEX, ENTRIES, COMMIT, SNAPSHOT, REJECT, REJECT_HINT = 1, 4, 5, 6, 7, 8, 9, 10, 11
APP, APP_RESP, VOTE, VOTE_RESP, SNAP, HEARTBEAT, HEARTBEAT_RESP, TIMEOUT_NOW, PRE_VOTE, PRE_VOTE_RESP = 3, 4, 5, 6, 7, 8, 9, 14, 17, 18
# The records of a stream of appends.
LINK_HEARTBEAT, NEXT_ENTRIES = 0, 1


def fields(data: bytes) -> defaultdict[int, Any]:
    """Parses a protocol buffer without its schema. Only the entries of a message are repeated."""
    found: defaultdict[int, Any] = defaultdict(int, {ENTRIES: []})
    for field in UnknownFieldSet(Empty.FromString(data)):
        if field.field_number == ENTRIES:
            found[ENTRIES].append(field.data)
        else:
            found[field.field_number] = field.data
    return found


def entry(data: bytes) -> tuple[int, bytes]:
    found = fields(data)
    return found[2], found[4] or b""


def messages(data: bytes) -> list[Message]:
    """Forwarded proposals and reads are no part of Raft's invariants."""
    m = fields(data)
    kind, term = m[TYPE], m[TERM]
    if kind == APP:
        return [Append(term, m[INDEX], m[LOG_TERM], [entry(e) for e in m[ENTRIES]], m[COMMIT])]
    if kind in (APP_RESP, HEARTBEAT_RESP):
        return [Rejected(term, m[INDEX], m[REJECT_HINT]) if m[REJECT] else Accepted(term, m[INDEX])]
    if kind in (HEARTBEAT, TIMEOUT_NOW) and term != 0:  # The transport's own heartbeats have no term.
        return [Heartbeat(term, m[COMMIT])]
    if kind in (VOTE, PRE_VOTE):
        return [Vote(term, m[INDEX], m[LOG_TERM], kind == PRE_VOTE)]
    if kind in (VOTE_RESP, PRE_VOTE_RESP):
        return [VoteReply(term, not m[REJECT], kind == PRE_VOTE_RESP)]
    if kind == SNAP:
        metadata = fields(fields(m[SNAPSHOT])[2])
        return [Snapshot(term, metadata[2], metadata[3])]
    return []


class Body:
    """The body of an HTTP request or response. A read never waits for the end of a chunk, because the receiver does not either."""

    def __init__(self, stream: Stream, head: bytes) -> None:
        length = re.search(rb"\ncontent-length: *(\d+)", head.lower())
        self.stream, self.has_more_chunks = stream, b"\ntransfer-encoding: chunked" in head.lower()
        self.left = int(length[1]) if length else 0

    async def next_chunk(self) -> None:
        line = (await self.stream.read_until(b"\r\n")).strip() or await self.stream.read_until(b"\r\n")
        self.left = int(line, 16)
        self.has_more_chunks = self.left > 0
        if not self.has_more_chunks:
            await self.stream.read_until(b"\r\n")

    async def read(self, size: int) -> bytes:
        parts = []
        while size > 0:
            if self.left == 0 and not self.has_more_chunks:
                raise EOFError
            if self.left == 0:
                await self.next_chunk()
            parts.append(await self.stream.read(min(size, self.left)))
            size, self.left = size - len(parts[-1]), self.left - len(parts[-1])
        return b"".join(parts)

    async def number(self) -> int:
        return int.from_bytes(await self.read(8), "big")

    async def record(self) -> bytes:
        return await self.read(await self.number())

    async def skip(self) -> None:
        await self.read(self.left)
        while self.has_more_chunks:
            await self.next_chunk()
            await self.read(self.left)


async def appends(body: Body) -> AsyncIterator[Message]:
    """An append that continues the previous one has only its entries and its commit index."""
    last = Append(0, 0, 0, [], 0)
    while True:
        form = (await body.read(1))[0]
        if form == NEXT_ENTRIES:
            entries = [entry(await body.record()) for _ in range(await body.number())]
            last = Append(last.term, last.previous_index + len(last.entries), last.term, entries, await body.number())
            yield last
        elif form != LINK_HEARTBEAT:
            for message in messages(await body.record()):
                last = message if isinstance(message, Append) else last
                yield message


async def read_body(body: Body, head: bytes, request: bytes) -> AsyncIterator[Message]:
    is_stream = head.startswith(b"HTTP/1.1 200") and request.startswith(b"GET /raft/stream/")
    if is_stream and request.startswith(b"GET /raft/stream/msgapp/"):
        async for message in appends(body):
            yield message
    while is_stream:
        for message in messages(await body.record()):
            yield message
    if head.startswith((b"POST /raft ", b"POST /raft/snapshot ")):
        for message in messages(await (body.read(body.left) if head.startswith(b"POST /raft ") else body.record())):
            yield message


async def decode(stream: Stream) -> AsyncIterator[Message]:
    requests = stream.shared.setdefault("requests", deque())
    while True:
        head = await stream.read_until(b"\r\n\r\n")
        if b"HTTP/1.1" not in head or not (stream.is_dialer or requests):
            return
        if stream.is_dialer:
            requests.append(head)
        body = Body(stream, head)
        try:
            async for message in read_body(body, head, head if stream.is_dialer else requests.popleft()):
                yield message
        except EOFError:  # A stream has ended, or a sender has given up.
            continue
        await body.skip()
