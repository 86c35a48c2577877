"""Stores each key as a subscription to client metrics, which is a record in the Raft log. It speaks Kafka's protocol itself."""
from __future__ import annotations

import os
import socket
import sys
import time
from struct import pack, unpack

from raftsim_client import Refused, serve

DESCRIBE_CONFIGS, INCREMENTAL_ALTER_CONFIGS, CLIENT_METRICS, NOT_CONTROLLER = 32, 44, 16, 41


def text(value: str) -> bytes:
    return pack(">h", len(value)) + value.encode()


def call(api: int, version: int, key: str, rest: bytes) -> bytes:
    with socket.socket() as connection:
        if connection.connect_ex((sys.argv[1], 9093)) != 0:
            raise Refused("Kafka does not listen")
        connection.settimeout(8)
        message = pack(">hhihib", api, version, 1, -1, 1, CLIENT_METRICS) + text(key) + pack(">i", 1) + text("metrics") + rest + b"\0"
        connection.sendall(pack(">i", len(message)) + message)
        file = connection.makefile("rb")
        reply = file.read(unpack(">i", file.read(4))[0])
    if error := unpack(">h", reply[12:14])[0]:
        raise OSError(error, f"error {error}")
    return reply


def put(key: str, value: str) -> None:
    call(INCREMENTAL_ALTER_CONFIGS, 0, key, b"\0" + text(value))


def local_get(key: str) -> bytes | None:
    _, found, rest = call(DESCRIBE_CONFIGS, 1, key, b"").partition(text("metrics"))
    return (rest[2:2 + max(0, unpack(">h", rest[:2])[0])] or None) if found else None


def get(key: str) -> bytes | None:
    """Kafka's reads are local, so this first writes another key, and waits until it can read that."""
    barrier = "b" + os.urandom(6).hex()
    try:
        put(barrier, "x")
    except OSError as error:
        raise (Refused("not the leader") if error.errno == NOT_CONTROLLER else error) from None
    for _ in range(100):
        if local_get(barrier):
            return local_get(key)
        time.sleep(0.02)
    raise OSError("the barrier is not visible")


serve(put, get, local_get=local_get)
