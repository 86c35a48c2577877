"""Decodes one of the Raft groups on NATS's routes: that of the stream. A whole append is one entry of its log."""
from __future__ import annotations

from collections.abc import AsyncIterator
from struct import unpack_from

from raftsim_messages import Accepted, Append, Message, Snapshot, Stream, Vote, VoteReply

GROUP = b"S-"  # The group of the metadata is b"_meta_".
ENTRIES_AT = 42
SNAPSHOT = 6


def decode_append(data: bytes, leader_term: int) -> Append | Snapshot:
    """A catch-up repeats stored appends, so their own term may be below that of the leader."""
    term, commit, previous_term, previous, count = unpack_from("<8x4QH", data)
    end = ENTRIES_AT
    for _ in range(count):
        end += 4 + unpack_from("<I", data, end)[0]
    if count > 0 and data[ENTRIES_AT + 4] == SNAPSHOT:
        return Snapshot(max(term, leader_term), previous, previous_term)
    return Append(max(term, leader_term), previous, previous_term, [(term, data[ENTRIES_AT:end])] if count > 0 else [], commit)


def decode_vote_reply(data: bytes, asked_terms: list[int]) -> VoteReply:
    """Version 2.9 replies with the term that the voter had before the request, so a grant gets the term of its request."""
    term, is_granted = unpack_from("<Q", data)[0], bool(data[16] & 1)
    while is_granted and asked_terms and asked_terms[0] < term:
        asked_terms.pop(0)
    asked = asked_terms.pop(0) if asked_terms else term
    return VoteReply(asked if is_granted else term, is_granted)


async def decode(stream: Stream) -> AsyncIterator[Message]:
    inboxes = stream.run.setdefault("inboxes", {})  # The kind of message that each reply subject expects.
    asked_terms = stream.shared.setdefault("asked", {stream.source: [], stream.target: []})
    leader_terms = stream.run.setdefault("leader_terms", {})
    while True:
        words = (await stream.read_until(b"\r\n")).split()
        if not words or words[0] not in (b"RMSG", b"HMSG"):
            continue
        data = await stream.read(int(words[-1]))
        subject, *reply = [word for word in words if word.startswith(b"$NRG.")] or [b""]
        if subject.startswith(b"$NRG.V." + GROUP):
            term, last_term, last = unpack_from("<3Q", data)
            inboxes[reply[0]] = "vote"
            asked_terms[stream.source].append(term)
            yield Vote(term, last, last_term)
        elif subject.startswith(b"$NRG.AE." + GROUP) or inboxes.get(subject) == "catch-up":
            message = decode_append(data, leader_terms.get(stream.source, 0) if subject in inboxes else 0)
            leader_terms[stream.source] = message.term
            inboxes.update(dict.fromkeys(reply, "append"))
            yield message
        elif inboxes.get(subject) == "vote":
            yield decode_vote_reply(data, asked_terms[stream.target])
        elif subject in inboxes:
            # A reply has the term of the follower's last entry, and not its current term.
            # So only a success in the leader's term is decoded.
            last_term, last = unpack_from("<2Q", data)
            inboxes.update(dict.fromkeys(reply, "catch-up"))
            if data[24:25] == b"\1" and last_term == leader_terms[stream.target]:
                yield Accepted(last_term, last)
