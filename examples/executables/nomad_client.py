"""Asks Nomad's HTTP API, without retries."""
from __future__ import annotations

import json
import socket
from typing import Any

from raftsim_client import Refused, serve


def call(method: str, path: str, request: object = None) -> Any:
    """Returns None if a get finds nothing."""
    body = "" if request is None else json.dumps(request)
    with socket.socket() as connection:
        if connection.connect_ex(("127.0.0.1", 4646)) != 0:
            raise Refused("Nomad does not listen")
        connection.settimeout(5)
        connection.sendall(f"{method} /v1/{path} HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head, _, reply = connection.makefile("rb").read().partition(b"\r\n\r\n")
    if method == "GET" and head.startswith(b"HTTP/1.0 404"):
        return None
    if not head.startswith(b"HTTP/1.0 20"):
        raise OSError(reply.decode() or "no answer")
    return json.loads(reply or "{}")


def get(key: str, query: str = "") -> str | None:
    variable = call("GET", f"var/{key}{query}")
    return str(variable["Items"]["value"]) if variable else None


def leader() -> int | None:
    address = call("GET", "status/leader?stale")
    return int(address.split(":")[0].split(".")[3]) if address else None


serve(lambda key, value: call("PUT", f"var/{key}", {"Items": {"value": value}}), get, leader=leader,
      delete=lambda key: call("DELETE", f"var/{key}"), local_get=lambda key: get(key, "?stale"))
