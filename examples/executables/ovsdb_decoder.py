"""Decodes the JSON-RPC notifications between ovsdb-servers."""
from __future__ import annotations

from collections.abc import AsyncIterator

from raftsim_messages import Accepted, Append, Message, Rejected, Snapshot, Stream, Vote, VoteReply


async def decode(stream: Stream) -> AsyncIterator[Message]:
    while True:
        call = await stream.read_json()
        if not call.get("params"):
            continue
        method, m = call["method"], call["params"][0]
        if method == "vote_request":
            yield Vote(m["term"], m["last_log_index"], m["last_log_term"], m.get("is_prevote", False))
        elif method == "vote_reply" and not m.get("is_prevote"):
            yield VoteReply(m["term"], is_granted=m["vote"] == m["to"])
        elif method == "append_request":
            entries = [(entry["term"], entry.get("eid", "")) for entry in m["log"]]
            yield Append(m["term"], m["prev_log_index"], m["prev_log_term"], entries, m["leader_commit"])
        elif method == "append_reply" and m["result"] == "OK":
            yield Accepted(m["term"], m["prev_log_index"] + m["n_entries"])
        elif method == "append_reply":
            yield Rejected(m["term"], m["prev_log_index"], match_at_most=m["log_end"] - 1)
        elif method == "install_snapshot_request":
            yield Snapshot(m["term"], m["last_index"], m["last_term"])
        elif method == "install_snapshot_reply":
            yield Accepted(m["term"], m["last_index"])
