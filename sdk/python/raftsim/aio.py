"""Runs a Raft that uses asyncio, deterministically and on virtual time: derive a class from aio.Node, and pass it to aio.serve().

Each node has an event loop of its own. An event starts a task, and ends when all tasks wait. Time passes only between events. A crash
drops the tasks, and their `finally` clauses have no effect.

Importing this module makes `time`, `datetime`, `random`, `os.urandom()` and `uuid` follow the running node. Import it before a library
that stores their functions, for example as default arguments. The event loop's sockets, subprocesses, subinterpreters, threads, waits
for threads and time.sleep() are findings. As in any node, a call that changes a real file or uses a real socket fails.
run_in_executor() and to_thread() run their function in one piece, but raftsim delays such jobs, and reorders them unless their executor
has one worker.

An exception of a callback is a finding. That of a task or a job is one if nothing retrieves it: at once if nothing refers to the task, and
otherwise after ten election timeouts. One of Node.tolerated_errors is only a line in the trace; if it ends a handler, no reply is sent.
"""
import asyncio
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Coroutine
from typing import IO, Any, ClassVar

from . import interception, node, server
from .calls import Calls, Promised
from .event_loop import EventLoop
from .host import Host, current
from .record_log import RecordLog
from .values import Config, Declaration, Entry, Members, Outcome, Status

__all__ = ["Node", "Promised", "Reply", "call", "send", "serve", "sync"]

# The reply to a request: an outcome, or an outcome and its value as in Host.reply(). With None, the node replies by itself, or never.
type Reply = Outcome | tuple[Outcome, int | None] | None


class Node(ABC):
    """One incarnation of a Raft server. The methods are those of raftsim.Node, but each `async` one runs as a task.

    The variations "tasks" and "deferred_status" are declared for it. The host's timers, send() and asynchronous syncs are reserved.
    """

    declaration: ClassVar[Declaration] = Declaration()

    tolerated_errors: ClassVar[tuple[type[BaseException], ...]] = (ConnectionError, TimeoutError, asyncio.TimeoutError)

    def __init__(self, host: Host, config: Config) -> None:
        """The loop is running already."""
        self.host = host
        self.config = config

    async def start(self) -> None:
        """Recovers the node and starts its tasks. It may run for ever.

        Once it waits for time or a peer, status() must show the recovered state, and the other handlers are called.
        """

    async def serve(self, sender: int, kind: str, request: Any) -> Any:
        """Returns the reply to a call(). One incarnation sees a request at most once, even if the network duplicates it."""
        raise NotImplementedError("call() needs Node.serve()")

    async def receive(self, sender: int, kind: str, message: Any) -> None:
        """Takes a message of send(), which the network may duplicate."""
        raise NotImplementedError("send() needs Node.receive()")

    @abstractmethod
    async def propose(self, request: int, command: bytes) -> Reply:
        """Replicates a client's command. Returns "ok" once it is applied, ("refused", leader) or "unknown".

        If the library does not wait for that, return None and call Host.reply() later. The same holds for the other requests.
        """

    def status(self) -> Status:
        """Level 1: reports the state while all tasks wait."""
        raise NotImplementedError("level 1 needs status()")

    def defers_status(self) -> bool:
        """Returns true if a task is in the middle of a change. raftsim then keeps the last status. That must not last for ever.

        By default this is the case if any asyncio.Lock is held while a sync or a delayed job is pending.
        """
        process = _current()
        return bool(process.loop.held_locks) and (bool(process.syncs) or process.loop.has_jobs())

    def entry(self, index: int) -> Entry:
        """Level 2: reports an entry of the log."""
        raise NotImplementedError("level 2 needs entry()")

    async def compact(self) -> None:
        """Takes a snapshot now, if that is possible."""

    async def read(self, request: int) -> Reply:
        """Returns "ok" once this node has applied all that a linearizable read must see."""
        raise NotImplementedError("the capability 'reads' needs read()")

    async def open_session(self, request: int) -> Reply:
        """Registers a client, and returns ("ok", session)."""
        raise NotImplementedError("the capability 'sessions' needs open_session()")

    async def change(self, request: int, wanted: Members, is_joint: bool) -> Reply:
        """Carries out a membership change, or refuses it."""
        raise NotImplementedError("the capability 'membership' needs change()")

    async def transfer(self, request: int, target: int) -> Reply:
        """Carries out a leadership transfer, or refuses it."""
        raise NotImplementedError("the capability 'transfers' needs transfer()")

    async def disconnected_from(self, peer: int) -> None:
        """With the capability "disconnects": the connection to the peer was reset. The pending calls to it have failed."""

    async def begin_shutdown(self) -> None:
        """With the capability "shutdowns": stops cleanly. The node exits when this returns."""
        raise NotImplementedError("the capability 'shutdowns' needs begin_shutdown()")


async def call(to: int, kind: str, request: Any, timeout: float | None) -> Any:
    """Sends a request to Node.serve() of a node, which may be this one, and returns the reply. Both are copied with pickle.

    `kind` is one word that starts the packet's label, and "-reply" is added for the reply. The fields of the value follow. Scenarios can
    select the kinds "vote", "pre-vote", "append", "snapshot", "read-index" and "timeout-now". Without a reply, the call raises
    asyncio.TimeoutError after `timeout` seconds, or ConnectionResetError at a disconnect. The peer may still serve the request.
    """
    return await _current().calls.call(to, kind, request, timeout)


def send(to: int, kind: str, message: Any) -> None:
    """Sends a message to Node.receive() of a node. It is copied with pickle, and `kind` is as for call()."""
    _current().calls.send(to, kind, message)


async def sync(file: int | RecordLog | IO[Any]) -> None:
    """Makes a file of Host.open() or raftsim.open(), or a record log, durable. Other tasks run meanwhile, except during the start."""
    await _current().sync(file)


def serve(node_class: type[Node]) -> None:
    """Runs nodes of that class for raftsim, and never returns."""
    variations: set[Any] = {*node_class.declaration.variations, "tasks", "deferred_status"}
    declaration = node_class.declaration._replace(variations=variations)
    server.refuse_undeclared(node_class, Node)
    server.run(type("Process", (_Process,), {"declaration": declaration, "node_class": node_class}))


def _current() -> _Process:
    return _Process.by_host[current()]


class _Process(node.Node):
    """Turns the events of one incarnation into tasks."""

    node_class: ClassVar[type[Node]]
    by_host: ClassVar[dict[Host, _Process]] = {}

    def __init__(self, host: Host, config: Config) -> None:
        super().__init__(host, config)
        host.free_clock_reads = 10_000  # asyncio and logging read the clock for each timer and each line.
        self.loop = EventLoop(host, (*self.node_class.tolerated_errors, asyncio.CancelledError))
        self.calls = Calls(host, self.loop, lambda *request: self.node.serve(*request), lambda *message: self.node.receive(*message))
        self.syncs: deque[tuple[int, asyncio.Future[None]]] = deque()  # The pending ones, with their tokens.
        self.by_host[host] = self
        try:
            self.loop.run_event(self.begin)
        except BaseException:
            self.stop()  # The server does not know this object.
            raise

    def begin(self) -> None:
        self.node = self.node_class(self.host, self.config)
        self.loop.create_task(self.run_start())

    async def run_start(self) -> None:
        try:
            await self.node.start()
        except Exception as error:
            self.loop.fail(error)  # No error is tolerated here, because the node would stay half started.

    def stop(self) -> None:
        self.loop.drop()
        del self.by_host[self.host]

    async def sync(self, file: int | RecordLog | IO[Any]) -> None:
        if not isinstance(file, (int, RecordLog)):
            file.flush()
            file = file.fileno()
        if self.loop.is_starting():  # A probe gets no later event.
            return self.host.sync(file) if isinstance(file, int) else file.sync()
        token, done = next(self.loop.numbers), self.loop.create_future()
        if isinstance(file, int):
            self.host.sync_async(file, token)
        else:
            file.sync_async(token)
        self.syncs.append((token, done))
        await done

    def synced(self, token: int) -> None:
        def complete() -> None:
            while self.syncs and self.syncs[0][0] <= token:
                if not (done := self.syncs.popleft()[1]).cancelled():
                    done.set_result(None)

        self.loop.run_event(complete)

    def spawn(self, handler: Callable[[], Coroutine[Any, Any, None]]) -> None:
        self.loop.run_event(lambda: self.loop.create_task(handler()))

    def answer(self, handler: Callable[..., Coroutine[Any, Any, Reply]], request: int, *arguments: Any) -> None:
        async def answer() -> None:
            reply = await handler(request, *arguments)
            if isinstance(reply, tuple):
                self.host.reply(request, *reply)
            elif reply is not None:
                self.host.reply(request, reply)

        self.spawn(answer)

    def receive(self, sender: int, packet: bytes) -> None:
        self.loop.run_event(lambda: self.calls.receive(sender, packet))

    def timer(self, timer: int) -> None:
        self.loop.wake()

    def propose(self, request: int, command: bytes) -> None:
        self.answer(self.node.propose, request, command)

    def compact(self) -> None:
        self.spawn(self.node.compact)

    def read(self, request: int) -> None:
        self.answer(self.node.read, request)

    def open_session(self, request: int) -> None:
        self.answer(self.node.open_session, request)

    def change(self, request: int, wanted: Members, is_joint: bool) -> None:
        self.answer(self.node.change, request, wanted, is_joint)

    def transfer(self, request: int, target: int) -> None:
        self.answer(self.node.transfer, request, target)

    def disconnected_from(self, peer: int) -> None:
        def begin() -> None:
            self.calls.reset(peer)
            self.loop.create_task(self.node.disconnected_from(peer))

        self.loop.run_event(begin)

    def begin_shutdown(self) -> None:
        async def shut_down() -> None:
            await self.node.begin_shutdown()
            self.host.exit()

        self.spawn(shut_down)

    def status(self) -> Status:
        if not self.loop.is_starting() and self.node.defers_status():  # The status of a start cannot be deferred.
            raise server.StatusDeferred
        return self.node.status()

    def entry(self, index: int) -> Entry:
        return self.node.entry(index)

    def stacks(self) -> str:
        return self.loop.stacks()


interception.install()
