"""Decodes the datagrams of bare_raft.c."""
from __future__ import annotations

import struct
from collections.abc import AsyncIterator

from raftsim_messages import Accepted, Append, Message, Rejected, Stream, Vote, VoteReply

HEADER, ENTRY = struct.Struct("<8i"), struct.Struct("<i96s")


async def decode(stream: Stream) -> AsyncIterator[Message]:
    kind, _source, _target, term, index, index_term, commit, count = HEADER.unpack(await stream.read(HEADER.size))
    entries = [ENTRY.unpack(await stream.read(ENTRY.size)) for _ in range(count)]
    by_kind: list[Message] = [Vote(term, index, index_term), VoteReply(term, is_granted=True),
                              Append(term, index, index_term, entries, commit), Accepted(term, index), Rejected(term, index)]
    yield by_kind[kind]
