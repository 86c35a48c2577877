"""Speaks ZooKeeper's protocol, with one session for each request, and without retries."""
from __future__ import annotations

import socket
from struct import pack, unpack

from raftsim_client import Refused, serve

CREATE, GET, SET, NO_NODE, ALL_PERMISSIONS = 1, 4, 5, -101, 31


def text(value: str) -> bytes:
    return pack(">i", len(value)) + value.encode()


class Session:
    def __init__(self) -> None:
        try:
            self.socket = socket.create_connection(("127.0.0.1", 2181), 5)
            self.file = self.socket.makefile("rb")
            self.exchange(pack(">iqiq", 0, 0, 4000, 0) + text("\0" * 16) + b"\0")
        except Exception as error:
            raise Refused("no session") from error

    def exchange(self, message: bytes) -> bytes:
        self.socket.sendall(pack(">i", len(message)) + message)
        return self.file.read(unpack(">i", self.file.read(4))[0])

    def call(self, operation: int, key: str, rest: bytes) -> bytes | None:
        """Returns None if the key is absent."""
        reply = self.exchange(pack(">ii", 1, operation) + text("/" + key) + rest)
        error = unpack(">iqi", reply[:16])[2]
        if error not in (0, NO_NODE):
            raise OSError(f"error {error}")
        return None if error else reply[16:]


def put(key: str, value: str) -> None:
    session = Session()
    if session.call(SET, key, text(value) + pack(">i", -1)) is None:
        session.call(CREATE, key, text(value) + pack(">ii", 1, ALL_PERMISSIONS) + text("world") + text("anyone") + pack(">i", 0))


def get(key: str) -> bytes | None:
    """Opening a session is a write, so the read that follows it is linearizable."""
    reply = Session().call(GET, key, b"\0")
    return reply and reply[4:4 + unpack(">i", reply[:4])[0]]


serve(put, get, local_get=get)
