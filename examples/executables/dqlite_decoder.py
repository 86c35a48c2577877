"""Decodes the Raft messages of dqlite. Each connection carries them in one direction, after a request CONNECT."""
from __future__ import annotations

from collections.abc import AsyncIterator
from struct import unpack_from

from raftsim_messages import Accepted, Append, Heartbeat, Message, Rejected, Snapshot, Stream, Vote, VoteReply

CONNECT = 11
APPEND, APPEND_REPLY, VOTE, VOTE_REPLY, SNAPSHOT, TIMEOUT_NOW = range(1, 7)


async def decode(stream: Stream) -> AsyncIterator[Message]:
    if not stream.is_dialer:
        return
    _version, word_count, kind = unpack_from("<QIB", await stream.read(16))
    if kind != CONNECT:
        return
    await stream.read(8 * word_count)
    while True:
        kind, size = unpack_from("<H6xQ", await stream.read(16))
        head = await stream.read(size)
        term, *words = unpack_from(f"<{size // 8}Q", head)
        if kind == APPEND:
            previous, previous_term, commit, count = words[:4]
            entries = [unpack_from("<Q4xI", head, 40 + 16 * i) for i in range(count)]
            yield Append(term, previous, previous_term, [(of, await stream.read(length)) for of, length in entries], commit)
        elif kind == APPEND_REPLY:
            rejected, last = words[:2]
            yield Rejected(term, rejected, last) if rejected else Accepted(term, last)
        elif kind == VOTE:
            _candidate, last, last_term, flags = words[:4]
            yield Vote(term, last, last_term, is_pre_vote=bool(flags & 2))
        elif kind == VOTE_REPLY:
            yield VoteReply(term, bool(words[0]), is_pre_vote=bool(words[1] & 1))
        elif kind == SNAPSHOT:
            last, last_term, _index, members_size = words[:4]
            await stream.read(unpack_from("<Q", head, 40 + members_size)[0])
            yield Snapshot(term, last, last_term)
        elif kind == TIMEOUT_NOW:
            yield Heartbeat(term)
