"""Speaks NATS's text protocol. Each key is a subject of the stream S."""
from __future__ import annotations

import json
import os
import socket
import sys
from binascii import a2b_base64

from raftsim_client import Refused, report_revisions, serve

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

NO_MESSAGE = 10037
NODE_COUNT = int(sys.argv[1])


def request(subject: str, body: str = "") -> Any:
    with socket.socket() as connection:
        if connection.connect_ex(("127.0.0.1", 4222)) != 0:
            raise Refused("NATS does not listen")
        connection.settimeout(8)
        inbox = "_INBOX." + os.urandom(8).hex()
        connection.sendall(f'CONNECT {{"verbose":false,"headers":true,"no_responders":true}}\r\nSUB {inbox} 1\r\n'
                           f"PUB {subject} {inbox} {len(body)}\r\n{body}\r\n".encode())
        lines = connection.makefile("rb")
        for line in lines:
            if line.startswith(b"HMSG"):
                raise Refused("no responders")
            if line.startswith(b"MSG"):
                reply = json.loads(lines.read(int(line.split()[-1])))
                if "error" in reply and reply["error"].get("err_code") != NO_MESSAGE:
                    raise OSError(reply["error"]["description"])
                return reply
    raise OSError("no answer")


def put(key: str, value: str) -> None:
    report_revisions(request(f"s.{key}", value)["seq"])


def get(key: str) -> bytes | None:
    """NATS does not promise linearizable reads. A write first shows that this node reaches the present leader."""
    request("s.barrier")
    message = request("$JS.API.STREAM.MSG.GET.S", json.dumps({"last_by_subj": f"s.{key}"})).get("message")
    return a2b_base64(message["data"]) if message else None


def ready() -> bool:
    stream = {"name": "S", "subjects": ["s.>"], "num_replicas": NODE_COUNT, "max_msgs_per_subject": 1}
    request("$JS.API.STREAM.CREATE.S", json.dumps(stream))
    replicas = request("$JS.API.STREAM.INFO.S")["cluster"].get("replicas", [])
    return bool(sum(replica["current"] for replica in replicas) == NODE_COUNT - 1)


def leader() -> int | None:
    name = request("$JS.API.STREAM.INFO.S")["cluster"].get("leader")
    return int(name[1:]) if name else None


serve(put, get, ready=ready, leader=leader, step_down=lambda: request("$JS.API.STREAM.LEADER.STEPDOWN.S"))
