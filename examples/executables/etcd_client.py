"""Asks etcd's JSON gateway. It speaks HTTP/1.0 itself, which is several times as fast as http.client."""
from __future__ import annotations

import json
import socket
from binascii import a2b_base64, b2a_base64, crc32

from raftsim_client import Refused, report_revisions, serve

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any


def encode(text: str) -> str:
    return b2a_base64(text.encode(), newline=False).decode()


def call(method: str, **request: object) -> Any:
    body = json.dumps(request)
    with socket.socket() as connection:
        if connection.connect_ex(("127.0.0.1", 2379)) != 0:
            raise Refused("etcd does not listen")
        connection.settimeout(5)
        connection.sendall(f"POST /v3/{method} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, reply = connection.makefile("rb").read().partition(b"\r\n\r\n")
    if not head.startswith(b"HTTP/1.0 200"):
        raise OSError(reply.decode())
    return json.loads(reply)


def report_write(reply: Any, has_changed: bool) -> None:
    revision = int(reply["header"]["revision"])
    report_revisions(revision if has_changed else 0, revision)


def put(key: str, value: str) -> None:
    report_write(call("kv/put", key=encode(key), value=encode(value)), True)


def get(key: str, is_local: bool = False) -> bytes | None:
    reply = call("kv/range", key=encode(key), serializable=is_local)
    pairs = reply.get("kvs")
    report_revisions(int(pairs[0]["mod_revision"]) if pairs else 0, int(reply["header"]["revision"]))
    return a2b_base64(pairs[0]["value"]) if pairs else None


def cas(key: str, expected: str | None, value: str) -> bool:
    condition = {"target": "VERSION", "version": "0"} if expected is None else {"target": "VALUE", "value": encode(expected)}
    change = {"request_put": {"key": encode(key), "value": encode(value)}}
    reply = call("kv/txn", compare=[{"key": encode(key), **condition}], success=[change])
    report_write(reply, "succeeded" in reply)
    return "succeeded" in reply


def delete(key: str) -> None:
    reply = call("kv/deleterange", key=encode(key))
    report_write(reply, "deleted" in reply)


def checksum() -> tuple[int, int]:
    """Reads all keys of this member at one revision. etcd's own hashes also depend on when the member has compacted."""
    reply = call("kv/range", key=encode("\0"), range_end=encode("\0"), serializable=True)
    return int(reply["header"]["revision"]), crc32(json.dumps(reply.get("kvs")).encode())


def find_member(url: str) -> str | None:
    """The list is a local one, so a linearizable read must bring it up to date first."""
    call("kv/range", key=encode("a"))
    members = call("cluster/member/list")["members"]
    return next((member["ID"] for member in members if member["peerURLs"] == [url]), None)


def leave(node: int) -> None:
    member = find_member(f"http://n{node}:2380")
    if member is not None:
        call("cluster/member/remove", ID=member)


def join(node: int) -> None:
    url = f"http://n{node}:2381"
    if find_member(url) is None:
        call("cluster/member/add", peerURLs=[url])


def compact() -> None:
    revision = call("kv/range", key=encode("a"))["header"]["revision"]
    call("kv/compaction", revision=revision, physical=True)


def transfer_money() -> None:
    """Moves 1 from the account a to b in one transaction, so every read of both must find the sum 0."""
    pairs = call("kv/range", key=encode("a"), range_end=encode("c")).get("kvs", [])
    balances = [int(a2b_base64(pair["value"])) for pair in pairs] or [0, 0]
    assert len(balances) == 2 and sum(balances) == 0, f"the accounts hold {balances}"
    is_unchanged = {"key": encode("a"), "target": "MOD", "mod_revision": pairs[0]["mod_revision"] if pairs else "0"}
    changes = {"a": balances[0] - 1, "b": balances[1] + 1}
    puts = [{"request_put": {"key": encode(key), "value": encode(str(balance))}} for key, balance in changes.items()]
    call("kv/txn", compare=[is_unchanged], success=puts)


serve(put, get, cas=cas, delete=delete, local_get=lambda key: get(key, is_local=True), checksum=checksum, leave=leave, join=join,
      compact=compact, defragment=lambda: call("maintenance/defragment"), transfer_money=transfer_money)
