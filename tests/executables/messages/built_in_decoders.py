"""built_in_decoders.py DIRECTORY - feeds hand-made connections to the decoders of etcd and hashicorp/raft, one byte at a time.

Each part of a connection is a direction, its bytes, and the message that exactly its last byte must complete, or None.
"""
import sys

import msgpack

sys.path.insert(0, sys.argv[1])
import decoder_host  # noqa: E402
import etcd_decoder  # noqa: E402
import hashicorp_decoder  # noqa: E402
from raftsim_messages import Accepted, Append, Heartbeat, Rejected, Snapshot, Stream, Vote, VoteReply  # noqa: E402

OUT, BACK = True, False


def check(decoder, *parts):
    shared = {}
    readers = {is_dialer: decoder_host.Reader(decoder.decode, Stream(1, is_dialer, shared)) for is_dialer in (OUT, BACK)}
    for direction, data, message in parts:
        found = [readers[direction].feed(data[i:i + 1]) for i in range(len(data))]
        assert found == [[]] * (len(data) - 1) + [[decoder_host.encode(message)] if message else []], (data, message, found)


def proto(*fields):
    """All numbers and lengths are below 128."""
    return b"".join(bytes([number << 3, value]) if isinstance(value, int) else bytes([number << 3 | 2, len(value)]) + value
                    for number, value in fields)


def number(value):
    return value.to_bytes(8, "big")


def record(data):
    return number(len(data)) + data


def chunk(data):
    """The end of a chunk comes with the next one, so that a message does not wait for it."""
    return b"\r\n%x\r\n" % len(data) + data


def post(data):
    return b"POST /raft HTTP/1.1\r\nContent-Length: %d\r\n\r\n" % len(data) + data


STREAM = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
ENTRY = proto((2, 3), (3, 8), (4, b"x"))
VOTE = record(proto((1, 5), (4, 3), (5, 2), (6, 7)))
check(etcd_decoder, (OUT, b"GET /raft/stream/message/1 HTTP/1.1\r\n\r\n", None),
      (BACK, STREAM + chunk(record(proto((1, 8))))[2:], None),
      (BACK, chunk(VOTE[:10]) + chunk(VOTE[10:]), Vote(3, 7, 2)),
      (BACK, chunk(record(proto((1, 18), (4, 4), (10, 1)))), VoteReply(4, False, True)),
      (BACK, chunk(record(proto((1, 8), (4, 3), (8, 6)))), Heartbeat(3, 6)),
      (BACK, chunk(record(proto((1, 4), (4, 3), (6, 9), (10, 1), (11, 5)))), Rejected(3, 9, 5)),
      (BACK, chunk(b"") + b"\r\n", None))
check(etcd_decoder, (OUT, b"GET /raft/stream/msgapp/1 HTTP/1.1\r\n\r\n", None),
      (BACK, STREAM + chunk(b"\0\2" + record(proto((1, 3), (4, 3), (5, 2), (6, 7), (7, ENTRY), (8, 6))))[2:],
       Append(3, 7, 2, [(3, b"x")], 6)),
      (BACK, chunk(b"\1" + number(2) + record(ENTRY) * 2 + number(8)), Append(3, 8, 3, [(3, b"x")] * 2, 8)),
      (BACK, chunk(b"\1" + number(0) + number(10)), Append(3, 10, 3, [], 10)))
check(etcd_decoder, (OUT, post(proto((1, 4), (4, 3), (6, 9))), Accepted(3, 9)), (BACK, b"HTTP/1.1 204 No Content\r\n\r\n", None),
      (OUT, b"POST /raft/snapshot HTTP/1.1\r\nTransfer-Encoding: chunked\r\n"
       + chunk(record(proto((1, 7), (4, 3), (9, proto((2, proto((2, 20), (3, 2)))))))), Snapshot(3, 20, 2)),
      (OUT, chunk(b"the database") + chunk(b"") + b"\r\n" + post(proto((1, 6), (4, 4))), VoteReply(4, True)))
check(etcd_decoder, (OUT, b"\x16\x03\x01 no HTTP\r\n\r\n" + post(proto((1, 6), (4, 4))), None))


def call(kind, **fields):
    return bytes([kind]) + msgpack.packb({"ProtocolVersion": 3, **fields})


def answer(error="", **fields):
    return msgpack.packb(error) + msgpack.packb(fields)


def append(index, *entries):
    return call(0, Term=3, PrevLogEntry=index, PrevLogTerm=index and 2, Entries=list(entries) or None, LeaderCommitIndex=index)


for prefix in b"", b"\1", b"\2":
    check(hashicorp_decoder, (OUT, prefix + append(7, {"Term": 3, "Data": None}), Append(3, 7, 2, [(3, b"")], 7)),
          (OUT, append(0), Heartbeat(3)), (OUT, append(9), Append(3, 9, 2, [], 9)), (OUT, call(3), None),
          (BACK, answer(Term=3, Success=True), Accepted(3, 8)), (BACK, answer(Term=4, Success=False), Rejected(4)),
          (BACK, answer(Term=3, Success=False, LastLog=8), Rejected(3, 9, 8)), (BACK, answer(), None),
          (OUT, call(4, Term=5, LastLogIndex=8, LastLogTerm=3), Vote(5, 8, 3, True)),
          (BACK, answer(Term=4, Granted=True), VoteReply(5, True, True)),
          (OUT, call(1, Term=5, LastLogIndex=8, LastLogTerm=3), Vote(5, 8, 3)), (BACK, answer("shutting down"), None),
          (OUT, call(2, Term=5, LastLogIndex=20, LastLogTerm=3), Snapshot(5, 20, 3)), (OUT, b"\xc1 the snapshot", None),
          (BACK, answer(Term=5, Success=True), Accepted(5, 20)))
check(hashicorp_decoder, (OUT, b"\1" + msgpack.packb({"ServiceMethod": "Status.Ping"}), None), (BACK, answer(Seq=1), None))
check(hashicorp_decoder, (OUT, b"\3\0\1\0\1", None), (BACK, b"\xc1", None))
print("all connections are decoded")
