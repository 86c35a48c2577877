"""The types of a decoder, which turns the bytes between servers into Raft's messages.

A decoder is a file with one function:

    async def decode(stream: Stream) -> AsyncIterator[Message]:

raftsim calls it for each datagram, and for each direction of each TCP connection. It must yield a message as soon as it has read the
last byte that the receiver needs, because the rules take that for the time of sending. If it returns, the rest of the stream is ignored.
Its result must depend only on the bytes of the run. Global variables outlive a run, so keep state in `shared` or `run` of the stream.
"""
from __future__ import annotations

import json
import types
from collections.abc import Generator, Sequence
from typing import Any, NamedTuple


class Vote(NamedTuple):
    """A candidate asks for a vote. A pre-vote has the term that the election would begin."""
    term: int
    last_index: int
    last_term: int
    is_pre_vote: bool = False


class VoteReply(NamedTuple):
    """A granted pre-vote has the term of its request."""
    term: int
    is_granted: bool
    is_pre_vote: bool = False


class Append(NamedTuple):
    """Each entry is its term and its data, or any text that identifies the data."""
    term: int
    previous_index: int
    previous_term: int
    entries: Sequence[tuple[int, bytes | str]]
    commit: int


class Heartbeat(NamedTuple):
    """Any other message that only the leader of the term sends."""
    term: int
    commit: int = 0


class Snapshot(NamedTuple):
    """A leader sends a snapshot, or a part of one."""
    term: int
    last_index: int
    last_term: int


class Accepted(NamedTuple):
    """A follower replies that its log matches the leader's up to the index, after an append or a complete snapshot."""
    term: int
    match_index: int


class Rejected(NamedTuple):
    """A follower rejects the append with that previous index. Give match_at_most only if no later entry of the follower can match."""
    term: int
    previous_index: int = 0
    match_at_most: int | None = None


Message = Vote | VoteReply | Append | Heartbeat | Snapshot | Accepted | Rejected

_json = json.JSONDecoder()


@types.coroutine
def _more_bytes() -> Generator[None, None, None]:
    yield


class Stream:
    """The bytes of one datagram, or those that one end of a connection sends. Each read waits until they have been sent."""

    def __init__(self, port: int, is_dialer: bool, shared: dict[str, Any], source: int = 0, target: int = 0,
                 run: dict[Any, Any] | None = None) -> None:
        self.source = source  # The number of the node that sends these bytes, from 1.
        self.target = target  # The number of the node that they are for.
        self.port = port  # The port that the connection or the datagram was addressed to.
        self.is_dialer = is_dialer  # This end has opened the connection, or has sent the datagram.
        self.shared = shared  # Both directions of a connection have the same one, for example to match replies to requests.
        self.run = {} if run is None else run  # All streams of a run have the same one. It starts empty, and survives crashes.
        self.unread = bytearray()

    def _take(self, size: int) -> bytes:
        data = bytes(self.unread[:size])
        del self.unread[:size]
        return data

    async def read(self, size: int) -> bytes:
        """Returns exactly so many bytes."""
        while len(self.unread) < size:
            await _more_bytes()
        return self._take(size)

    async def read_some(self) -> bytes:
        """Returns all that has been sent so far, which is at least one byte."""
        return await self.read(1) + self._take(len(self.unread))

    async def read_until(self, end: bytes) -> bytes:
        """Returns the bytes up to the next occurrence of `end`, including it."""
        searched = 0
        while (position := self.unread.find(end, searched)) < 0:
            searched = max(0, len(self.unread) - len(end))
            await _more_bytes()
        return self._take(position + len(end))

    async def read_json(self) -> Any:
        """Returns the next JSON object or array."""
        while True:
            text = self.unread.decode("latin-1")  # Its positions are those of the bytes.
            try:
                value, end = _json.raw_decode(text, len(text) - len(text.lstrip()))
            except json.JSONDecodeError:
                await _more_bytes()
                continue
            data = self._take(end)
            return value if data.isascii() else json.loads(data)
