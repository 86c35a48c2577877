"""A client of store.c that sends each put again after two seconds."""
from __future__ import annotations

import socket
import time

from raftsim_client import serve


def ask(request: str) -> str | None:
    with socket.socket() as connection:
        connection.connect(("127.0.0.1", 7000))
        connection.sendall(f"0 {request}".encode())
        return connection.recv(200).decode()[len("0 ok"):].strip() or None


def put(key: str, value: str) -> None:
    ask(f"put {key} {value}")
    time.sleep(2)
    ask(f"put {key} {value}")


serve(put, lambda key: ask(f"get {key}"))
