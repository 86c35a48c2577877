"""Asks etcd's JSON gateway. It speaks HTTP/1.0 itself, which is several times as fast as http.client."""
from __future__ import annotations

import json
import socket
from binascii import a2b_base64, b2a_base64

from raftsim_client import Refused, serve


def encode(text: str) -> str:
    return b2a_base64(text.encode(), newline=False).decode()


def call(method: str, **request: object) -> bytes:
    body = json.dumps(request)
    with socket.socket() as connection:
        if connection.connect_ex(("127.0.0.1", 2379)) != 0:
            raise Refused("etcd does not listen")
        connection.settimeout(5)
        connection.sendall(f"POST /v3/{method} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, reply = connection.makefile("rb").read().partition(b"\r\n\r\n")
    if not head.startswith(b"HTTP/1.0 200"):
        raise OSError(reply.decode())
    return reply


def put(key: str, value: str) -> None:
    call("kv/put", key=encode(key), value=encode(value))


def get(key: str, is_local: bool = False) -> bytes | None:
    pairs = json.loads(call("kv/range", key=encode(key), serializable=is_local)).get("kvs")
    return a2b_base64(pairs[0]["value"]) if pairs else None


def cas(key: str, expected: str | None, value: str) -> bool:
    condition = {"target": "VERSION", "version": "0"} if expected is None else {"target": "VALUE", "value": encode(expected)}
    change = {"request_put": {"key": encode(key), "value": encode(value)}}
    return "succeeded" in json.loads(call("kv/txn", compare=[{"key": encode(key), **condition}], success=[change]))


def compact() -> None:
    revision = json.loads(call("kv/range", key=encode("a")))["header"]["revision"]
    call("kv/compaction", revision=revision, physical=True)


def transfer_money() -> None:
    """Moves 1 from the account a to b in one transaction, so every read of both must find the sum 0."""
    pairs = json.loads(call("kv/range", key=encode("a"), range_end=encode("c"))).get("kvs", [])
    balances = [int(a2b_base64(pair["value"])) for pair in pairs] or [0, 0]
    assert len(balances) == 2 and sum(balances) == 0, f"the accounts hold {balances}"
    is_unchanged = {"key": encode("a"), "target": "MOD", "mod_revision": pairs[0]["mod_revision"] if pairs else "0"}
    changes = {"a": balances[0] - 1, "b": balances[1] + 1}
    puts = [{"request_put": {"key": encode(key), "value": encode(str(balance))}} for key, balance in changes.items()]
    call("kv/txn", compare=[is_unchanged], success=puts)


serve(put, get, cas=cas, delete=lambda key: call("kv/deleterange", key=encode(key)), local_get=lambda key: get(key, is_local=True),
      compact=compact, defragment=lambda: call("maintenance/defragment"), transfer_money=transfer_money)
