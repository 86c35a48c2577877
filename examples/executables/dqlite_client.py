"""Sends puts and gets to dqlite-demo's HTTP port, and asks for the members in dqlite's wire protocol."""
from __future__ import annotations

import re
import socket
import struct
import sys

from raftsim_client import Refused, serve

LEADER, REMOVE, CLUSTER = 0, 14, 16
FAILURE, VOTER = 0, 0
NODE, NODE_COUNT = map(int, sys.argv[1:])


def http(method: str, key: str, body: str = "") -> bytes | None:
    with socket.socket() as connection:
        if connection.connect_ex(("127.0.0.1", 8001)) != 0:
            raise Refused("dqlite-demo does not listen")
        connection.settimeout(15)
        connection.sendall(f"{method} /{key} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, reply = connection.makefile("rb").read().partition(b"\r\n\r\n")
    if b"no rows in result set" in reply:
        return None
    if not head.startswith(b"HTTP/1.0 200") or reply.startswith(b"Error"):
        raise OSError(reply.decode() or "no answer")
    return reply.rstrip(b"\n")


def put(key: str, value: str) -> None:
    http("PUT", key, value)


def ask(kind: int, argument: int, target: int = NODE) -> bytes:
    with socket.create_connection((f"192.0.2.{target}", 9001), 5) as connection:
        connection.sendall(struct.pack("<QIB3xQ", 1, 1, kind, argument))
        stream = connection.makefile("rb")
        words, answer = struct.unpack("<IB3x", stream.read(8))
        body = stream.read(8 * words)
    if answer == FAILURE:
        raise OSError(body[8:].rstrip(b"\0").decode())
    return body


def leader() -> int | None:
    found = re.search(rb"192\.0\.2\.(\d+):", ask(LEADER, 0))
    return int(found[1]) if found else None


def members(target: int = NODE) -> dict[int, tuple[int, ...]]:
    """Maps the number of each node to its id and role."""
    found = re.findall(rb"(.{8})192\.0\.2\.(\d):9001\0\0(.{8})", ask(CLUSTER, 1, target), re.S)
    return {int(number): struct.unpack("<2Q", identity + role) for identity, number, role in found}


def ready() -> bool:
    return sum(role == VOTER for _, role in members().values()) == NODE_COUNT


def leave(node: int) -> None:
    """A write proves that the leader's configuration is the committed one."""
    target = leader()
    if target is None:
        raise Refused("no leader is known")
    member = members(target).get(node)
    if member is not None:
        ask(REMOVE, member[0], target)
        return
    put("barrier", "x")
    if node in members(target):
        raise OSError("still a member")


# A new dqlite-demo joins by itself, so join has nothing to do.
serve(put, lambda key: http("GET", key), leader=leader, ready=ready, leave=leave, join=lambda node: None)
