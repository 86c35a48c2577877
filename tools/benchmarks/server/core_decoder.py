"""Decodes the datagrams of examples/server: a mark, a struct raft_message, and the requests of its entries."""
from __future__ import annotations

import struct
from collections.abc import AsyncIterator

from raftsim_messages import Accepted, Append, Message, Rejected, Snapshot, Stream, Vote, VoteReply

PRE_VOTE, PRE_VOTE_REPLY, VOTE, VOTE_REPLY, APPEND, APPEND_REPLY, CHUNK, CHUNK_REPLY = range(8)
HEAD, ENTRY, REQUEST_SIZE = struct.Struct("<8xB2x?B5x6Q"), struct.Struct("<2Q24x"), 112


async def decode(stream: Stream) -> AsyncIterator[Message]:
    kind, is_accepted, count, term, index, index_term, commit, hint, tag = HEAD.unpack(await stream.read(HEAD.size))
    if kind in (PRE_VOTE, VOTE):
        yield Vote(term + (kind == PRE_VOTE), index, index_term, kind == PRE_VOTE)
    elif kind in (PRE_VOTE_REPLY, VOTE_REPLY):
        yield VoteReply(term if kind == VOTE_REPLY else tag + 1, is_accepted, kind == PRE_VOTE_REPLY)
    elif kind == APPEND:
        rest = await stream.read_some() if count else b""
        requests = rest[len(rest) - count * REQUEST_SIZE:]
        heads = ENTRY.iter_unpack(rest[:count * ENTRY.size])
        entries = [(entry_term, requests[i * REQUEST_SIZE:][:REQUEST_SIZE] if has_request else b"")
                   for i, (entry_term, has_request) in enumerate(heads)]
        yield Append(term, index, index_term, entries, commit)
    elif kind == CHUNK:
        yield Snapshot(term, index, index_term)
    elif kind in (APPEND_REPLY, CHUNK_REPLY) and is_accepted:
        yield Accepted(term, index)
    elif kind == APPEND_REPLY:
        yield Rejected(term, index, hint if tag else None)  # The reply to an earlier term has no tag.
