"""The decoders of NATS and dqlite read each kind of message, also those that a calm run lacks."""

import importlib
from struct import pack

import pytest

from support import ROOT


@pytest.fixture
def decode(monkeypatch):
    """Returns a function that feeds bytes to a decoder, and returns the messages as tuples that begin with their type."""
    monkeypatch.syspath_prepend(ROOT / "sdk/server/decoders")
    monkeypatch.syspath_prepend(ROOT / "examples/executables")
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    shared, run = {}, {}

    def feed(name, data, source=1, target=2):
        stream = importlib.import_module("raftsim_messages").Stream(0, True, shared, source, target, run)
        stream.unread += data
        decoder, messages = importlib.import_module(f"{name}_decoder").decode(stream), []
        while True:
            try:
                decoder.asend(None).send(None)
                return messages  # It waits for more bytes.
            except StopIteration as result:
                messages.append((type(result.value).__name__, *result.value))

    return feed


def dqlite(kind, *words, tail=b""):
    return pack(f"<H6xQ{len(words)}Q", kind, 8 * len(words), *words) + tail


def test_dqlite(decode):
    data = [pack("<QIB3x", 1, 0, 11), dqlite(3, 5, 1, 9, 4, 2), dqlite(4, 5, 1, 0), dqlite(1, 5, 9, 4, 8, 1, 5, 2 << 32, tail=b"ab"),
            dqlite(2, 5, 0, 10), dqlite(2, 5, 9, 7), dqlite(5, 5, 20, 4, 1, 8, 0, 3, tail=b"abc"), dqlite(6, 5, 20, 4)]
    assert decode("dqlite", b"".join(data)) == [
        ("Vote", 5, 9, 4, True), ("VoteReply", 5, True, False), ("Append", 5, 9, 4, [(5, b"ab")], 8), ("Accepted", 5, 10),
        ("Rejected", 5, 9, 7), ("Snapshot", 5, 20, 4), ("Heartbeat", 5, 0)]


def nats(subjects, data):
    return f"RMSG $SYS {subjects} {len(data)}\r\n".encode() + data + b"\r\n"


def append(term, entry_type):
    return pack("<8x4QHIB", term, 3, 2, 7, 1, 1, entry_type)


def test_a_grant_of_nats_gets_the_term_of_its_request(decode):
    assert decode("nats", nats("$NRG.V.S-1 $NRG.R.a", pack("<3Q", 5, 2, 7))) == [("Vote", 5, 7, 2, False)]
    assert decode("nats", nats("$NRG.R.a", pack("<Q8xB", 4, 1)), 2, 1) == [("VoteReply", 5, True, False)]


def test_a_catch_up_of_nats_has_the_term_of_its_leader(decode):
    entry = pack("<IB", 1, 0)
    assert decode("nats", nats("$NRG.AE.S-1 $NRG.R.a", append(5, 0))) == [("Append", 5, 7, 2, [(5, entry)], 3)]
    assert decode("nats", nats("$NRG.R.a $NRG.CR.b", pack("<2Q8xB", 2, 6, 0)), 2, 1) == []
    assert decode("nats", nats("$NRG.CR.b $NRG.R.a", append(2, 0)) + nats("$NRG.CR.b $NRG.R.a", append(5, 6))) == [
        ("Append", 5, 7, 2, [(2, entry)], 3), ("Snapshot", 5, 7, 2)]
    assert decode("nats", nats("$NRG.R.a", pack("<2Q8xB", 5, 8, 1)), 2, 1) == [("Accepted", 5, 8)]
