"""Turns each datagram of server.py into a Raft message. raftsim supplies the module raftsim_messages."""
from __future__ import annotations

from collections.abc import AsyncIterator

from raftsim_messages import Accepted, Append, Message, Stream, Vote, VoteReply


async def decode(stream: Stream) -> AsyncIterator[Message]:
    kind, _sender, term, *arguments = await stream.read_json()
    if kind == "ask_vote":
        last_term, length = arguments
        yield Vote(term, last_index=length - 1, last_term=last_term)
    elif kind == "vote":
        yield VoteReply(term, is_granted=True)
    elif kind == "append":
        first, previous_term, entries, commit = arguments
        yield Append(term, first - 1, previous_term, entries, commit)
    elif kind == "appended":
        yield Accepted(term, match_index=arguments[0])
