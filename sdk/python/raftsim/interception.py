"""Makes the standard library's clocks and random sources follow the node, and refuses what would leave the simulation.

Outside the events of a node, everything works as usual.
"""
import _interpreters
import _thread
import asyncio
import ctypes
import datetime
import gc
import os
import random
import sys
import threading
import time
import uuid
import weakref
from collections.abc import Callable, Iterable
from typing import Any, NoReturn

from .event_loop import EventLoop
from .host import Host

# The audit events of CPython that start a process.
_PROCESSES = {"subprocess.Popen", "os.fork", "os.forkpty", "os.system", "os.posix_spawn", "os.exec"}

# The variables of the module uuid in a new process. Without the system's generator, uuid1() reads the clock in Python.
_UUID_STATE = {"_last_timestamp": None, "_last_timestamp_v6": None, "_last_timestamp_v7": None, "_last_counter_v7": 0,
               "_generate_time_safe": None}
_LOCAL_HARDWARE_ADDRESS = 0x02_00_00_00_00_00


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _PROCESSES:
        _refuse("subprocess", "replace the code that starts a process")


def _refuse(name: str, advice: str) -> None:
    if isinstance(loop := asyncio._get_running_loop(), EventLoop):
        loop.refuse(name, advice)


class _Replacement:
    """Its bound method replaces a function. Like a built-in function, that does not bind again as an attribute of a class."""

    def __init__(self, real: Callable[..., Any], simulated: Callable[..., Any]) -> None:
        self.real, self.simulated = real, simulated

    def call(self, *arguments: Any, **options: Any) -> Any:
        if Host.active is None:
            return self.real(*arguments, **options)
        return self.simulated(Host.active, *arguments, **options)


def _replace(pairs: Iterable[tuple[Callable[..., Any], Callable[..., Any]]]) -> None:
    """Replaces each function in all modules, which includes the names that `from time import monotonic` has bound."""
    replacements = {id(real): _Replacement(real, simulated).call for real, simulated in pairs}
    for module in list(sys.modules.values()):
        names = getattr(module, "__dict__", {})
        for name, value in list(names.items()):
            if id(value) in replacements:
                names[name] = replacements[id(value)]


def _sleep(host: Host, seconds: float) -> None:
    if seconds > 0:
        _refuse("time.sleep", "use asyncio.sleep()")


def _clock_pairs() -> list[tuple[Callable[..., Any], Callable[..., Any]]]:
    """The functions that take the id of a clock, and those whose last argument defaults to the present time."""
    real_ns, localtime = time.clock_gettime_ns, time.localtime
    walls = {time.CLOCK_REALTIME, time.CLOCK_TAI, 5}  # The numbers are those of the coarse clocks, which have no names here.
    monotonics = {time.CLOCK_MONOTONIC, time.CLOCK_MONOTONIC_RAW, time.CLOCK_BOOTTIME, 6}

    def read_ns(host: Host, clock: int) -> int:
        return time.time_ns() if clock in walls else time.monotonic_ns() if clock in monotonics else real_ns(clock)

    def from_seconds(real: Callable[..., Any]) -> Callable[..., Any]:
        return lambda host, seconds=None: real(host.wall() if seconds is None else seconds)

    def from_fields(real: Callable[..., Any], count: int) -> Callable[..., Any]:
        return lambda host, *given: real(*given, localtime(host.wall())) if len(given) == count else real(*given)

    return [(real_ns, read_ns), (time.clock_gettime, lambda host, clock: read_ns(host, clock) / 1e9),
            (localtime, from_seconds(localtime)), (time.gmtime, from_seconds(time.gmtime)), (time.ctime, from_seconds(time.ctime)),
            (time.asctime, from_fields(time.asctime, 0)), (time.strftime, from_fields(time.strftime, 1))]


def _refuse_waits() -> None:
    """Events, queues, semaphores and futures of threads all wait on a condition, and nothing could run meanwhile to end that wait."""
    real = threading.Condition.wait

    def wait(condition: threading.Condition, timeout: float | None = None) -> bool:
        if timeout is None or timeout > 0:
            _refuse("thread-wait", "a function in to_thread() runs in one piece, so wait in a task instead")
        return real(condition, timeout)

    setattr(threading.Condition, "wait", wait)


def _start_thread(host: Host, *arguments: Any, **options: Any) -> NoReturn:
    """Not all versions of Python have an audit event for this."""
    _refuse("thread", "use a task, asyncio.to_thread() or loop.run_in_executor()")
    raise RuntimeError("a node cannot start a thread")


def _create_interpreter(host: Host, *arguments: Any, **options: Any) -> NoReturn:
    """Another interpreter would import its own modules, with the real clocks and threads."""
    _refuse("subinterpreter", "call the function directly, or with loop.run_in_executor()")
    raise RuntimeError("a node cannot create an interpreter")


def _new_event_loop(host: Host) -> asyncio.AbstractEventLoop:
    """Nothing could run a second loop, because that needs a thread."""
    return asyncio.get_running_loop()


def _draw(name: str) -> Callable[..., Any]:
    return lambda host, *arguments, **options: getattr(host.random, name)(*arguments, **options)


def _uuid_pairs() -> list[tuple[Callable[..., Any], Callable[..., Any]]]:
    """The module keeps UUIDs in order by remembering the last one. Each start of a node gets its own copy of that state."""
    variables, states = vars(uuid), weakref.WeakKeyDictionary[Host, dict[str, Any]]()

    def exchange(state: dict[str, Any]) -> dict[str, Any]:
        previous = {name: variables.get(name) for name in state}
        variables.update(state)
        return previous

    def with_own_state(real: Callable[..., uuid.UUID]) -> Callable[..., uuid.UUID]:
        def generate(host: Host, *arguments: Any, **options: Any) -> uuid.UUID:
            outer = exchange(states.get(host, _UUID_STATE))
            try:
                return real(*arguments, **options)
            finally:
                states[host] = exchange(outer)
        return generate

    return [(uuid.getnode, lambda host: _LOCAL_HARDWARE_ADDRESS + host.config.id),
            *((real, with_own_state(real)) for real in (uuid.uuid1, uuid.uuid6, uuid.uuid7))]


def _in_order(real: Callable[..., Any]) -> Callable[..., Any]:
    """These functions put coroutines into a set, and would start them in the order of their addresses."""
    return lambda host, fs, **options: real([asyncio.ensure_future(awaitable) for awaitable in dict.fromkeys(fs)], **options)


def _seed_generators() -> None:
    """random.Random() without a seed takes one from the operating system, but not through os.urandom()."""
    real = random.Random.seed

    def seed(self: random.Random, a: Any = None, version: int = 2) -> None:
        real(self, Host.active.urandom(16) if a is None and Host.active is not None else a, version)

    setattr(random.Random, "seed", seed)


def _track_locks() -> None:
    real_acquire, real_release = asyncio.Lock.acquire, asyncio.Lock.release

    async def acquire(lock: asyncio.Lock) -> bool:
        await real_acquire(lock)
        if isinstance(loop := asyncio._get_running_loop(), EventLoop):
            loop.held_locks.add(lock)
        return True

    def release(lock: asyncio.Lock) -> None:
        real_release(lock)
        if isinstance(loop := asyncio._get_running_loop(), EventLoop):
            loop.held_locks.discard(lock)

    setattr(asyncio.Lock, "acquire", acquire)
    setattr(asyncio.Lock, "release", release)


def _redirect_datetime() -> None:
    """The classes are written in C and immutable. Subclasses in their place would break pickle, so their own dictionaries are changed."""
    def now(cls: Any, tz: datetime.tzinfo | None = None) -> Any:
        return cls.fromtimestamp(time.time(), tz)

    def utcnow(cls: Any) -> Any:
        return now(cls, datetime.UTC).replace(tzinfo=None)

    def today(cls: Any) -> Any:
        return cls.fromtimestamp(time.time())

    for owner, method in (datetime.datetime, now), (datetime.datetime, utcnow), (datetime.date, today):
        gc.get_referents(vars(owner))[0][method.__name__] = classmethod(method)
        ctypes.pythonapi.PyType_Modified(ctypes.py_object(owner))


def install() -> None:
    """Call it once."""
    pairs: list[tuple[Callable[..., Any], Callable[..., Any]]] = [
        (time.time, Host.wall), (time.time_ns, lambda host: round(host.wall() * 1e6) * 1000), (time.sleep, _sleep),
        (os.urandom, Host.urandom), (os.getrandom, lambda host, size, flags=0: host.urandom(size)),
        (_interpreters.create, _create_interpreter),
        (asyncio.new_event_loop, _new_event_loop), (asyncio.as_completed, _in_order(asyncio.as_completed))]
    pairs += [(clock, Host.now) for clock in (time.monotonic, time.perf_counter)]
    pairs += [(clock, lambda host: host.now_us() * 1000) for clock in (time.monotonic_ns, time.perf_counter_ns)]
    pairs += _clock_pairs() + _uuid_pairs()
    pairs += [(function, _draw(name)) for name, function in vars(random).items()
              if isinstance(getattr(function, "__self__", None), random.Random)]
    pairs += [(function, _start_thread) for name, function in vars(_thread).items() if name.startswith("start_")]
    _replace(pairs)
    _seed_generators()
    _track_locks()
    _refuse_waits()
    _redirect_datetime()
    sys.addaudithook(_audit)
