"""decoder_host.py DECODER - runs a decoder for raftsim (sim/node/server/decoder_process.h).

Requests arrive on descriptor 3, and replies leave on descriptor 4. After any failure, it prints a report and exits.
"""
from __future__ import annotations

import importlib.util
import os
import signal
import struct
import sys
import zlib
from collections.abc import Callable
from types import AsyncGeneratorType, FrameType
from typing import Any, NoReturn

from raftsim_messages import Accepted, Append, Heartbeat, Rejected, Snapshot, Stream, Vote, VoteReply

RESET, DATAGRAM, DIALER, LISTENER = range(4)
PRE_VOTE, PRE_VOTE_REPLY, VOTE, VOTE_REPLY, APPEND, HEARTBEAT, SNAPSHOT, ACCEPTED, REJECTED = range(9)
REQUEST, COUNT, MESSAGE, ENTRY = struct.Struct("6I"), struct.Struct("Q"), struct.Struct("8Q"), struct.Struct("2Q")
NO_HINT = 2 ** 64 - 1
HANG_SECONDS = 5
SHOWN_BYTES = 300
PACKAGES = {"google": "protobuf"}  # Other modules have the names of their packages.


class Mistake(BaseException):
    """It is no Exception, so that a decoder does not catch it."""


def encode(m: object) -> bytes:
    """Returns a struct decoded_words, and the entries."""
    if isinstance(m, Append):
        if not all(len(entry) == 2 and isinstance(entry[1], (bytes, bytearray, memoryview, str)) for entry in m.entries):
            raise TypeError("each entry must be a pair of its term and its data, as bytes or str")
        entries = [ENTRY.pack(term, zlib.crc32(data.encode(errors="replace") if isinstance(data, str) else data))
                   for term, data in m.entries]
        return MESSAGE.pack(APPEND, 0, m.term, m.previous_index, m.previous_term, m.commit, 0, len(entries)) + b"".join(entries)
    if isinstance(m, Accepted):
        return MESSAGE.pack(ACCEPTED, 0, m.term, m.match_index, 0, 0, 0, 0)
    if isinstance(m, Heartbeat):
        return MESSAGE.pack(HEARTBEAT, 0, m.term, 0, 0, m.commit, 0, 0)
    if isinstance(m, Rejected):
        return MESSAGE.pack(REJECTED, 0, m.term, m.previous_index, 0, 0, NO_HINT if m.match_at_most is None else m.match_at_most, 0)
    if isinstance(m, Vote):
        return MESSAGE.pack(PRE_VOTE if m.is_pre_vote else VOTE, 0, m.term, m.last_index, m.last_term, 0, 0, 0)
    if isinstance(m, VoteReply):
        return MESSAGE.pack(PRE_VOTE_REPLY if m.is_pre_vote else VOTE_REPLY, bool(m.is_granted), m.term, 0, 0, 0, 0, 0)
    if isinstance(m, Snapshot):
        return MESSAGE.pack(SNAPSHOT, 0, m.term, m.last_index, m.last_term, m.last_index, 0, 0)
    raise TypeError("it is no message of raftsim_messages")


class Reader:
    """One call of decode(), which is suspended whenever it needs more bytes."""

    def __init__(self, decode: Callable[[Stream], object], stream: Stream) -> None:
        messages = decode(stream)
        if not isinstance(messages, AsyncGeneratorType):
            raise Mistake("decode() must be an 'async def' that yields its messages")
        self.stream, self.messages = stream, messages
        self.next_message: Any = messages.asend(None)

    def feed(self, data: bytes) -> list[bytes]:
        found: list[bytes] = []
        if self.next_message is not None:
            self.stream.unread += data
        while self.next_message is not None:
            try:
                self.next_message.send(None)
                break
            except StopAsyncIteration:
                self.next_message = None
            except StopIteration as result:
                self.next_message = self.messages.asend(None)
                found.append(self.check(result.value))
            if len(found) > len(data):
                self.blame("it yields more messages than it has got bytes")
        return found

    def check(self, message: object) -> bytes:
        try:
            return encode(message)
        except (struct.error, TypeError, ValueError) as error:
            self.blame(f"it yields {message!r:.{SHOWN_BYTES}}: {error}")

    def blame(self, reason: str) -> NoReturn:
        frame = self.messages.ag_frame
        assert frame is not None
        raise Mistake(f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}: {reason}")


class Host:
    def __init__(self) -> None:
        self.busy_seconds: int | None = 0  # It is None between requests.
        self.request: tuple[tuple[int, ...], bytes] | None = None

    def tick(self, _signal: int, _frame: FrameType | None) -> None:
        if self.busy_seconds is not None:
            self.busy_seconds += 1
            if self.busy_seconds > HANG_SECONDS:
                raise Mistake(f"it hangs: it has neither finished nor awaited more bytes for {HANG_SECONDS} s")

    def serve(self, decode: Callable[[Stream], object]) -> None:
        readers: dict[tuple[int, int], Reader] = {}
        run: dict[Any, Any] = {}
        with open(3, "rb", closefd=False) as requests, open(4, "wb", closefd=False) as replies:
            self.busy_seconds = None
            while head := requests.read(REQUEST.size):
                command, connection, source, target, port, size = fields = REQUEST.unpack(head)
                data = requests.read(size)
                self.request, self.busy_seconds = (fields, data), 0
                found = []
                if command == RESET:
                    readers, run = {}, {}
                elif command == DATAGRAM:
                    found = Reader(decode, Stream(port, True, {}, source, target, run)).feed(data)
                else:
                    if (connection, command) not in readers:
                        other = readers.get((connection, DIALER + LISTENER - command))
                        stream = Stream(port, command == DIALER, other.stream.shared if other else {}, source, target, run)
                        readers[connection, command] = Reader(decode, stream)
                    found = readers[connection, command].feed(data)
                self.busy_seconds = None
                replies.write(COUNT.pack(len(found)) + b"".join(found))
                replies.flush()

    def describe(self, error: BaseException) -> str:
        """The first line is the reason alone, which reports for CI show too."""
        import traceback  # Only a failure needs it, and its import would slow down each start.
        own_files = (__file__, Stream.__init__.__code__.co_filename)
        lines = [f"{os.path.basename(frame.filename)}:{frame.lineno}: {frame.line}" for frame in traceback.extract_tb(error.__traceback__)
                 if frame.filename not in own_files and not frame.filename.startswith("<")][-10:]
        reason = str(error) if isinstance(error, Mistake) else f"{type(error).__name__}: {error}"[:1000]
        place = f"{lines[-1].partition(' ')[0]} " if lines and not isinstance(error, Mistake) else ""
        lines = [place + reason.replace("\n", " "), *lines, reason]
        if isinstance(error, ModuleNotFoundError) and error.name:
            module = error.name.partition(".")[0]
            lines.append(f"install it with: {sys.executable} -m pip install {PACKAGES.get(module, module)}")
            if module in ("google", "msgpack"):
                lines.append(f"for Debian's /usr/bin/python3, the package is python3-{PACKAGES.get(module, module)}")
        if self.request is not None:
            (command, _, source, target, port, size), data = self.request
            kind = "a datagram to port" if command == DATAGRAM else "a connection to port"
            lines.append(f"n{source} has sent n{target} these {size} bytes, in {kind} {port}: {data[:SHOWN_BYTES]!r}")
        return "\n".join(lines)


def load(path: str) -> Callable[[Stream], object]:
    sys.path.insert(1, os.path.dirname(path))
    specification = importlib.util.spec_from_file_location("decoder", path)
    assert specification is not None and specification.loader is not None
    module = sys.modules["decoder"] = importlib.util.module_from_spec(specification)
    specification.loader.exec_module(module)
    decode: Callable[[Stream], object] | None = getattr(module, "decode", None)
    if decode is None:
        raise Mistake(f"{os.path.basename(path)} has no function decode()")
    return decode


def main() -> None:
    """Nobody reads the output before a failure, so what the decoder prints is discarded."""
    report, null = os.dup(2), os.open(os.devnull, os.O_WRONLY)
    os.dup2(null, 1)
    os.dup2(null, 2)
    host = Host()
    signal.signal(signal.SIGALRM, host.tick)
    signal.setitimer(signal.ITIMER_REAL, 1, 1)
    try:
        host.serve(load(sys.argv[1]))
    except BaseException as error:
        host.busy_seconds = None
        os.write(report, host.describe(error).encode(errors="replace"))
        os._exit(1)


if __name__ == "__main__":
    main()
