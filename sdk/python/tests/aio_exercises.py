#!/usr/bin/env python3
"""A node that runs the coroutine that EXERCISE names, at n1, and then prints "done"."""
import asyncio
import contextlib
import contextvars
import os
import pickle
import random
import socket
import subprocess
import sys
import tempfile
import threading
import time
import uuid
from collections.abc import AsyncGenerator, Awaitable, Callable
from concurrent import interpreters
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime
from time import monotonic
from typing import Any

import raftsim
from raftsim import Declaration, Promise, RecordLog, Status, aio

EXERCISE, _, ARGUMENT = os.environ.get("EXERCISE", "").partition(" ")
OWNER = contextvars.ContextVar("owner", default=0)


async def raises(kind: type[BaseException], awaitable: Awaitable[object]) -> None:
    try:
        await awaitable
    except kind:
        return
    raise AssertionError(f"no {kind.__name__}")


def fail() -> None:
    raise IndexError


async def explode(delay: float = 0) -> None:
    await asyncio.sleep(delay)
    raise LookupError("boom")


class Exercises(aio.Node):
    declaration = Declaration(level=1, capabilities=["disconnects", "shutdowns", "reads", "sessions", "transfers", "snapshots"])
    clock: Any = time.time  # It must not become a method.

    def __init__(self, host: raftsim.Host, config: raftsim.Config) -> None:
        super().__init__(host, config)
        assert OWNER.get() == 0, "the context of another node"
        OWNER.set(config.id)
        self.loop = asyncio.get_event_loop()
        assert asyncio.new_event_loop() is self.loop
        self.served = self.applied = self.term = 0

    async def start(self) -> None:
        if self.config.id == 1 and not self.config.is_probe:
            await getattr(self, EXERCISE)()
            print("done")

    def status(self) -> Status:
        return Status(term=self.term)

    # ---- the loop ----

    async def timing(self) -> None:
        began, order = monotonic(), list[int]()
        for number, delay in enumerate([0.02, 0.01, 0.01, 0.01]):
            timer = self.loop.call_later(delay, order.append, number)
        timer.cancel()
        self.loop.call_soon_threadsafe(order.append, 4)
        await raises(asyncio.TimeoutError, asyncio.wait_for(asyncio.sleep(float("inf")), 0.03))
        assert order == [4, 1, 2, 0] and 0.03 < monotonic() - began < 0.031, order
        while (left := 0.1 - (time.monotonic() - began)) > 0:
            await asyncio.sleep(left)
        assert self.loop.time() == time.perf_counter() == self.host.now() and time.monotonic_ns() == self.host.now_us() * 1000
        now = datetime.now(UTC)
        assert self.clock() == self.host.wall() and abs(now.timestamp() - time.time_ns() / 1e9) < 1e-5
        assert pickle.loads(pickle.dumps(now)) == now
        assert date.today() == datetime.today().date() == date.fromtimestamp(time.time())
        assert time.clock_gettime(time.CLOCK_BOOTTIME) == self.host.now() and time.clock_gettime_ns(time.CLOCK_REALTIME) == time.time_ns()
        assert time.gmtime() == time.gmtime(time.time()) and time.strftime("%c") == time.strftime("%c", time.localtime(time.time()))
        assert time.asctime() == time.ctime() == time.ctime(time.time())
        self.loop.call_later(0, order.clear)
        while order:
            await asyncio.sleep(0)

        async def wait() -> None:
            async with asyncio.timeout(0.01), asyncio.TaskGroup() as group:
                group.create_task(asyncio.sleep(1))
        await raises(TimeoutError, wait())

    async def primitives(self) -> None:
        lock, queue, closed = asyncio.Lock(), asyncio.Queue[int](1), asyncio.Event()

        async def produce(number: int) -> None:
            async with lock:
                await asyncio.sleep(0.01 - number / 1000)
                await queue.put(number)

        async def consume() -> AsyncGenerator[int]:
            try:
                while True:
                    yield await queue.get()
            finally:
                await asyncio.sleep(0.001)
                closed.set()

        producers, taken = asyncio.gather(*map(produce, range(3))), []
        async for number in consume():
            taken.append(number)
            if number == 2:
                break
        await asyncio.gather(producers, closed.wait())
        assert taken == [0, 1, 2] and await asyncio.to_thread(OWNER.get) == 1
        await raises(ZeroDivisionError, self.loop.run_in_executor(None, divmod, 1, 0))

    async def draws(self) -> None:
        """All that it sends must be the same in each process."""
        async def pick(number: int) -> int:
            return number + random.randrange(1000)

        await asyncio.sleep(0.001)
        done, _ = await asyncio.wait([asyncio.create_task(pick(number)) for number in range(20)])
        drawn = ([task.result() for task in done], [await task for task in asyncio.as_completed(map(pick, range(20)))],
                 random.Random().random(), uuid.uuid4(), os.urandom(4), [task.get_name() for task in done], datetime.now(),
                 os.getrandom(4), uuid.uuid1(), uuid.uuid6(), uuid.uuid7(), uuid.uuid8())
        print("drawn", drawn)
        aio.send(2, "drawn", drawn)
        random.seed(7)
        assert random.random() == random.Random(7).random()

    async def uuids(self) -> None:
        """The first UUID of each kind has the node's time, although an earlier start and the process itself have made others."""
        gregorian = round(self.host.wall() * 1e6) * 10 + 0x01B21DD213814000  # RFC 9562 counts steps of 100 ns since 1582.
        assert uuid.uuid1().time == uuid.uuid6().time == gregorian and uuid.uuid1().time == uuid.uuid6().time == gregorian + 1
        ordered = [uuid.uuid7() for _ in range(20)]
        assert ordered == sorted(set(ordered)) and {value.time for value in ordered} == {time.time_ns() // 1_000_000}
        assert uuid.uuid1().node == uuid.uuid6().node == uuid.getnode() == 0x02_00_00_00_00_01

    async def jobs(self) -> None:
        for workers in 1, 8:
            await asyncio.sleep(0.1)
            executor, order = ThreadPoolExecutor(workers), list[int]()
            await asyncio.gather(*(self.loop.run_in_executor(executor, order.append, number) for number in range(6)))
            print(f"{workers} workers: {'in order' if order == sorted(order) else f'last {order[-1]}'}")

    # ---- findings ----

    async def lost(self) -> None:
        await asyncio.sleep(0.001)
        if ARGUMENT == "task":
            asyncio.create_task(explode())
        elif ARGUMENT == "stored":
            self.task = asyncio.create_task(explode())
        elif ARGUMENT == "callback":
            self.loop.call_soon(fail)
        elif ARGUMENT == "job":
            self.loop.run_in_executor(None, fail)

    async def retrieved(self) -> None:
        task = asyncio.create_task(explode())
        asyncio.create_task(aio.call(2, "hang", None, 0.01))
        self.loop.create_future().set_exception(LookupError())
        await asyncio.sleep(0.5)
        await raises(LookupError, task)

    async def spin(self) -> None:
        while True:
            await asyncio.sleep(0)

    async def escape(self) -> None:
        ways: dict[str, Callable[[], object]] = {
            "thread": threading.Thread(target=int).start, "subprocess": lambda: subprocess.run(["true"]),
            "time.sleep": lambda: time.sleep(1), "add_reader": lambda: self.loop.add_reader(0, int),
            "thread-wait": lambda: threading.Event().wait(1), "subinterpreter": interpreters.create}
        try:
            ways[ARGUMENT]()
        except BaseException:
            pass

    async def survive(self) -> None:
        with open("victim") as victim, tempfile.NamedTemporaryFile("w") as log:
            log.write(victim.read())
        with contextlib.suppress(OSError), socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
        with contextlib.suppress(OSError):
            os.remove("victim")

    async def overwrite(self) -> None:
        open("victim", "w").close()

    async def crash(self) -> None:
        print("files:", self.host.listdir())
        try:
            await asyncio.sleep(10)
        finally:
            print("the clause has run")
            aio.send(2, "late", None)
            self.host.mkdir("late")

    async def leave(self) -> None:
        await asyncio.sleep(0.01)
        sys.exit()

    # ---- calls, files and clients ----

    async def serve(self, sender: int, kind: str, request: Any) -> Any:
        self.served += 1
        if kind == "hang":
            await asyncio.Event().wait()
        return aio.Promised({"served": self.served, "echo": request}, Promise("pre_vote", 0, sender))

    async def receive(self, sender: int, kind: str, message: Any) -> None:
        print(f"{kind} from n{sender}")

    async def calls(self) -> None:
        request = [1]
        reply = await aio.call(1, "vote", request, None)
        assert reply["echo"] == request and reply["echo"] is not request
        aio.send(2, "note", ("wrapped", None, {"term": 7, "entries": [b""]}))
        for served in 1, 2:
            print("reply", await aio.call(2, "vote", self.config.seed, None) == {"served": served, "echo": self.config.seed})
        await raises(asyncio.TimeoutError, aio.call(2, "hang", None, 0.05))

    async def once(self) -> None:
        reply = await aio.call(2, "vote", self.config.seed, None)
        print("own reply" if reply["echo"] == self.config.seed else "foreign reply", reply["served"])

    async def reset(self) -> None:
        await raises(ConnectionResetError, aio.call(2, "hang", None, None))

    async def syncs(self) -> None:
        log, records = RecordLog.open(self.host, "log")
        with raftsim.open("text", "a+") as text:
            text.seek(0)
            print("recovered", records, repr(text.read()))
            began = monotonic()
            await aio.sync(log)
            assert monotonic() == began, "the start has ended"
            await asyncio.sleep(0.001)
            log.append(b"one")
            text.write("two")
            abandoned = asyncio.create_task(aio.sync(text.fileno()))
            syncs = asyncio.gather(aio.sync(log), aio.sync(text))
            for _ in range(10):
                await asyncio.sleep(0)
            assert abandoned.cancel() and not syncs.done()
            await syncs

    async def half_done(self) -> None:
        """The term 9 is a status that raftsim must not see, because the term falls afterwards."""
        log, _ = RecordLog.open(self.host, "log")
        await asyncio.sleep(0.001)
        async with asyncio.Semaphore() if "unlocked" in ARGUMENT else asyncio.Lock():
            self.term = 9
            log.append(b"term")
            await (asyncio.to_thread(int) if "job" in ARGUMENT else asyncio.sleep(0.001) if "sleep" in ARGUMENT else aio.sync(log))
            self.term = 1
            await asyncio.sleep(100)

    async def idle(self) -> None:
        pass

    async def propose(self, request: int, command: bytes) -> aio.Reply:
        await asyncio.sleep(0.001)
        self.applied += 1
        self.host.apply(self.applied, command)
        return "ok"

    async def read(self, request: int) -> aio.Reply:
        return "ok"

    async def open_session(self, request: int) -> aio.Reply:
        return "ok", 7

    async def transfer(self, request: int, target: int) -> aio.Reply:
        return "refused", None

    async def begin_shutdown(self) -> None:
        await asyncio.sleep(0.001)


if EXERCISE == "uuids":
    uuid.uuid6(1), uuid.uuid7()
aio.serve(Exercises)
