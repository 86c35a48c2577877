"""Calls with replies and one-way messages, each as one packet."""
import asyncio
import enum
import io
import pickle
from collections import defaultdict
from collections.abc import Awaitable, Callable, Mapping, Sized
from typing import Any, NamedTuple

from .host import Host
from .values import Promise

_ONE_WAY, _REQUEST, _REPLY = range(3)


class Promised(NamedTuple):
    """Level 3: a request, reply or message, and what its receiver will rely on. The receiver gets only the body."""

    body: Any
    promise: Promise


type Handler = Callable[[int, str, Any], Awaitable[Any]]  # It takes the sender, the kind and the body.


class Calls:
    """A packet has its type, the caller's incarnation (its Config.seed), the number of the call, the kind and the body."""

    def __init__(self, host: Host, loop: asyncio.AbstractEventLoop, serve: Handler, receive: Handler) -> None:
        self._host, self._loop, self._serve, self._receive = host, loop, serve, receive
        self._issued = 0
        self._pending: dict[tuple[int, int], asyncio.Future[Any]] = {}  # By peer and number.
        self._served: dict[tuple[int, int], set[int]] = defaultdict(set)  # The numbers, by peer and incarnation.

    async def call(self, to: int, kind: str, request: Any, timeout: float | None) -> Any:
        self._issued += 1
        key = to, self._issued
        self._post(to, _REQUEST, self._host.config.seed, self._issued, kind, request)
        reply = self._pending[key] = self._loop.create_future()

        def expire() -> None:
            self._fail(key, TimeoutError(f"n{to} has not answered the call {kind}"))

        timer = None if timeout is None else self._loop.call_later(timeout, expire)
        try:
            return await reply
        finally:
            del self._pending[key]
            if timer is not None:
                timer.cancel()

    def send(self, to: int, kind: str, message: Any) -> None:
        self._post(to, _ONE_WAY, 0, 0, kind, message)

    def reset(self, peer: int) -> None:
        """Fails the pending calls to that peer."""
        for key in self._pending:
            if key[0] == peer:
                self._fail(key, ConnectionResetError(f"the connection to n{peer} was reset"))

    def _fail(self, key: tuple[int, int], error: Exception) -> None:
        if not self._pending[key].done():
            self._pending[key].set_exception(error)

    def receive(self, sender: int, packet: bytes) -> None:
        packet_type, incarnation, number, kind, body = pickle.loads(packet)
        if packet_type == _ONE_WAY:
            asyncio.ensure_future(self._receive(sender, kind, body))
        elif packet_type == _REPLY:
            reply = self._pending.get((sender, number))
            if incarnation == self._host.config.seed and reply is not None and not reply.done():
                reply.set_result(body)
        elif number not in (served := self._served[sender, incarnation]):
            served.add(number)
            self._loop.create_task(self._answer(sender, incarnation, number, kind, body))

    async def _answer(self, caller: int, incarnation: int, number: int, kind: str, request: Any) -> None:
        self._post(caller, _REPLY, incarnation, number, kind + "-reply", await self._serve(caller, kind, request))

    def _post(self, to: int, packet_type: int, incarnation: int, number: int, kind: str, body: Any) -> None:
        body, promise = body if isinstance(body, Promised) else (body, None)
        packet = io.BytesIO()
        pickler = pickle.Pickler(packet, 4)
        pickler.fast = True  # Otherwise the bytes show which values are the same object, and caches make that differ between runs.
        pickler.dump((packet_type, incarnation, number, kind, body))
        if to == self._host.config.id:
            self._loop.call_soon(self.receive, to, packet.getvalue())
        else:
            self._host.send(to, packet.getvalue(), f"{kind} {_describe(body)}".rstrip() if self._host.config.is_tracing else "", promise)


def _describe(body: Any) -> str:
    """Lists the fields of a message, for its label. An adapter may send it in a tuple, for example with its type."""
    if isinstance(body, Mapping):
        fields = body
    elif isinstance(body, enum.Enum):
        fields = {}
    elif hasattr(body, "_asdict"):
        fields = body._asdict()
    else:
        fields = getattr(body, "__dict__", None) or {name: getattr(body, name, None) for name in getattr(body, "__slots__", ())}
    if not fields:
        return " ".join(filter(None, map(_describe, body))) if isinstance(body, tuple) else _brief(body)
    return " ".join(f"{str(name).lstrip('_')} {text}" for name, value in fields.items() if (text := _brief(value)))


def _brief(value: Any) -> str:
    """Other objects are left out, because their text may hold an address."""
    if isinstance(value, enum.Enum):
        return value.name
    if isinstance(value, (int, float)) or (isinstance(value, str) and len(value) <= 16):
        return str(value)
    return f"[{len(value)}]" if isinstance(value, Sized) else ""
