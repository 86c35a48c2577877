"""An asyncio event loop on a node's virtual clock.

Each event of the node runs the loop until no callback is ready, and one timer of the host stands for all timers of the loop. Callbacks
keep the order that asyncio guarantees. Only the jobs of executors, which threads would run, follow raftsim's schedule.

The garbage collector runs at times that depend on earlier runs of the process. It is therefore off while the loop runs, and the loop
ignores callbacks that arrive at any other time.
"""
import asyncio
import contextlib
import contextvars
import functools
import gc
import heapq
import io
import itertools
import logging
import os
import random
import sys
import traceback
import weakref
from collections import Counter, deque
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NoReturn

from .host import Host
from .server import Panic

_NETWORK_ADVICE = "give the library a transport that uses raftsim.aio.call() or send()"

_CALLBACKS_MAX = 100_000  # In one event.
_CLOSES_MAX = 100  # A coroutine may catch GeneratorExit and wait again, for ever.
_NEVER = 1e8  # In seconds. It is below the host's largest delay.
_TIMER = 0

# An exception of a task that nothing has retrieved for this many election timeouts is taken to be lost.
_PATIENCE = 10

if TYPE_CHECKING:
    _BaseFuture = asyncio.Future[Any]
    _BaseTask = asyncio.Task[Any]
else:
    _BaseFuture, _BaseTask = asyncio.Future, asyncio.Task


class _Numbered:
    """Hashes by a serial number instead of an address, so that sets, such as those of asyncio.wait(), have the same order in each run."""

    def __init__(self, *arguments: Any, loop: EventLoop, **options: Any) -> None:
        self.raftsim_number = next(loop.numbers)
        super().__init__(*arguments, **options, **{"loop": loop})

    def __hash__(self) -> int:
        return self.raftsim_number


class _Future(_Numbered, _BaseFuture):
    pass


class _Task(_Numbered, _BaseTask):
    pass


@dataclass(eq=False)
class _Job:
    function: Callable[[], Any]
    future: asyncio.Future[Any]
    queue: object  # The executor if it has one worker, and therefore keeps the order of its jobs; otherwise None.
    is_stalled: bool = False


class EventLoop(asyncio.BaseEventLoop):
    """`tolerated` are the exceptions that may end a task or a callback without a finding."""

    def __init__(self, host: Host, tolerated: tuple[type[BaseException], ...]) -> None:
        self.numbers = itertools.count(1)
        self.held_locks: set[asyncio.Lock] = set()
        self._host, self._tolerated = host, tolerated
        self._context = contextvars.Context()
        self._is_in_event = False
        self._event_count = self._now_us = 0
        self._callbacks: deque[asyncio.Handle] = deque()
        self._timers: list[tuple[float, int, asyncio.TimerHandle, bool]] = []  # A heap. The flag means that it has no delay.
        self._alarm: float | None = None  # The deadline for which the host's timer is set.
        self._jobs: list[_Job] = []
        self._job_count = 0  # In this event.
        self._shuffler: random.Random | None = None
        self._tasks: dict[Any, None] = {}  # Those that have not ended, in the order of their creation.
        self._generators: weakref.WeakKeyDictionary[Any, None] = weakref.WeakKeyDictionary()
        self._failed: list[Any] = []  # The tasks, and the futures of jobs, that have ended with an exception in this event.
        self._collected: dict[int, BaseException] = {}  # The exceptions of freed tasks, by their number.
        self._failure: BaseException | None = None
        super().__init__()
        self.set_debug(False)  # Its warnings depend on the real time.

    # ---- events ----

    def run_event(self, begin: Callable[[], object]) -> None:
        """Calls the function, and runs all that becomes ready. Raises the first exception that is a finding."""
        self._event_count += 1
        self._now_us, self._job_count, self._shuffler = self._host.now_us(), 0, None
        with self._running():
            self._context.run(begin)
            self._run_until_idle()
        if self._failure is None and self._failed:
            self._find_lost_exception()
        if self._failure is not None:
            raise self._failure
        if self._job_count < self._host.schedule.stall_point:
            self._host.report_no_stall()
        self._set_alarm()

    def is_starting(self) -> bool:
        """True until the second event begins."""
        return self._event_count == 1

    def wake(self) -> None:
        """Handles the host's timer."""
        self._alarm = None
        self.run_event(lambda: None)

    @contextlib.contextmanager
    def _running(self) -> Iterator[None]:
        was_collecting, hooks = gc.isenabled(), sys.get_asyncgen_hooks()
        gc.disable()
        sys.set_asyncgen_hooks(self._generators.setdefault, self._finalize_generator)
        asyncio._set_running_loop(self)
        self._is_in_event = True
        try:
            yield
        finally:
            self._is_in_event = False
            asyncio._set_running_loop(None)
            sys.set_asyncgen_hooks(*hooks)
            if was_collecting:
                gc.enable()

    def _run_until_idle(self) -> None:
        """Each pass is one iteration of a real loop."""
        callbacks, timers, count = self._callbacks, self._timers, 0
        while True:
            # As in reality, the clock is past the deadline. Rounding errors could otherwise make a task wait again, for ever.
            # A timer without a delay waits for that only if the loop is idle, or if such timers seem to keep it busy.
            is_busy = bool(callbacks) and count < _CALLBACKS_MAX // 2
            while timers and (timers[0][0] < self._now_us / 1e6 or is_busy and timers[0][3]):
                callbacks.append(heapq.heappop(timers)[2])
            if self._jobs and (job := self._take_job()) is not None:
                callbacks.append(asyncio.Handle(self._run_job, (job,), self, contextvars.Context()))
            if not callbacks:
                return
            for _ in range(len(callbacks)):
                if self._failure is not None:
                    return
                count += 1
                if count > _CALLBACKS_MAX:
                    raise Panic("livelock", f"the event loop is still busy after {_CALLBACKS_MAX:,} callbacks; time passes only while all "
                                f"tasks wait, so poll with a sleep above 0\n{self.stacks()}")
                handle = callbacks.popleft()
                if not handle.cancelled():
                    handle._run()

    def _set_alarm(self) -> None:
        timers = self._timers
        while timers and timers[0][2].cancelled():
            heapq.heappop(timers)
        deadline = timers[0][0] if timers else None
        if deadline == self._alarm:
            return
        self._alarm = deadline
        if deadline is None:
            self._host.cancel_timer(_TIMER)
        else:
            self._host.set_timer(_TIMER, max(round(deadline * 1e6) + 1 - self._now_us, 0))

    def drop(self) -> None:
        """Ends all coroutines after a crash. Python cannot free them without their `finally` clauses, so those run now, without effects."""
        active, count, disabled = Host.active, len(self._host.calls), logging.root.manager.disable
        Host.active = None
        logging.disable()
        try:
            with self._running(), contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
                for _ in range(_CLOSES_MAX):
                    tasks, self._tasks = self._tasks, {}
                    for task in tasks:
                        _close(task.get_coro().close)
                    if not self._tasks:
                        break
                for generator in list(self._generators):
                    _close(lambda: generator.aclose().send(None))
                self._callbacks.clear()
                self._timers.clear()
                self._jobs.clear()
        finally:
            logging.disable(disabled)
            Host.active = active
            del self._host.calls[count:]

    def stacks(self) -> str:
        """Says where the tasks wait."""
        counts = Counter(_stack_of(task.get_coro()) for task in self._tasks)
        return "".join(f"{count} task{'s' if count > 1 else ''}:\n{stack}" for stack, count in counts.items())

    # ---- findings ----

    def refuse(self, name: str, advice: str) -> NoReturn:
        """Reports a call that would leave the simulation, even if the node catches the exception."""
        stack = [frame for frame in traceback.extract_stack() if os.path.dirname(frame.filename) != os.path.dirname(__file__)]
        panic = Panic(f"not-simulated-{name}", f"{name} is not simulated; {advice}\n{''.join(traceback.format_list(stack[1:]))}")
        self.fail(panic)
        raise panic

    def fail(self, error: BaseException) -> None:
        """Ends the event with that exception, after the running callback."""
        if self._failure is None:
            self._failure = error

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """A handler of the node is not called, because it would only log the exception."""
        error, future = context.get("exception"), context.get("future")
        if error is None:
            return
        if isinstance(future, _Numbered):
            self._collected[future.raftsim_number] = error
        elif "handle" in context and (fault := self._fault_in(error)) is not None:
            self.fail(fault)

    def _fault_in(self, error: BaseException) -> BaseException | None:
        """Returns the exception that is a finding, which may be a member of a group, or None."""
        if isinstance(error, self._tolerated):
            self._host.log(f"a task or callback has ended with {type(error).__name__}: {error}")
            return None
        if isinstance(error, BaseExceptionGroup):
            return next((fault for fault in map(self._fault_in, error.exceptions) if fault is not None), None)
        return error

    def _end_task(self, task: Any) -> None:
        self._tasks.pop(task, None)
        if task._log_traceback:  # This stays true until its exception is retrieved.
            self._failed.append(task)

    def _find_lost_exception(self) -> None:
        """An exception is lost for certain if nothing refers to its task. Otherwise the node may still await that task."""
        failed = [task for task in self._failed if task._log_traceback and self._fault_in(task._exception) is not None]
        references = [(task.raftsim_number, weakref.ref(task)) for task in failed]
        self._failed.clear()
        self._collected.clear()
        failed.clear()
        if not references:
            return
        active, Host.active = Host.active, None
        gc.collect()
        Host.active = active
        deadline = (self._now_us + _PATIENCE * self._host.config.election_max_us) / 1e6
        for number, reference in references:
            if number in self._collected:
                self._report(self._collected[number])
            else:
                self._add_timer(asyncio.TimerHandle(deadline, self._expect_retrieved, (reference(),), self))

    def _expect_retrieved(self, task: Any) -> None:
        if task is not None and task._log_traceback:
            self._report(task.exception())

    def _report(self, error: BaseException) -> None:
        self.fail(self._fault_in(error) or error)

    # ---- executors ----

    def run_in_executor[*Ts, T](self, executor: Any, func: Callable[[*Ts], T], *args: *Ts) -> asyncio.Future[T]:
        """Runs the function without a thread, in a later iteration. Each job is a preemption point."""
        executor = executor or getattr(self, "_default_executor")
        job = _Job(lambda: func(*args), self.create_future(), executor if getattr(executor, "_max_workers", 0) == 1 else None)
        if self._is_in_event:
            self._jobs.append(job)
            self._job_count += 1
            if self._job_count == self._host.schedule.stall_point and not self.is_starting():  # The recovery must finish.
                self._host.log(f"the job {_name_of(func)} of an executor is stalled")
                job.is_stalled = True
                self.call_later(self._host.schedule.stall_us / 1e6, setattr, job, "is_stalled", False)
        return job.future

    def has_jobs(self) -> bool:
        """Between events, only a stall leaves any."""
        return bool(self._jobs)

    def _take_job(self) -> _Job | None:
        seed, ready, queues = self._host.schedule.seed, [], set()
        for job in self._jobs:
            if not job.is_stalled and id(job.queue) not in queues:
                ready.append(job)
                if seed == 0:
                    break
            if job.queue is not None:
                queues.add(id(job.queue))
        if not ready:
            return None
        if seed != 0 and self._shuffler is None:
            self._shuffler = random.Random(seed)
        job = self._shuffler.choice(ready) if self._shuffler is not None else ready[0]
        self._jobs.remove(job)
        return job

    def _run_job(self, job: _Job) -> None:
        if job.future.cancelled():
            return
        try:
            result = job.function()
        except Exception as error:
            job.future.set_exception(error)
            self._failed.append(job.future)
        else:
            job.future.set_result(result)

    # ---- the interface of asyncio ----

    def time(self) -> float:
        if Host.active is self._host:
            self._now_us = self._host.now_us()
        return self._now_us / 1e6

    def call_soon[*Ts](self, callback: Callable[[*Ts], object], *args: *Ts, context: contextvars.Context | None = None) -> asyncio.Handle:
        handle = asyncio.Handle(callback, args, self, context)
        if self._is_in_event:
            self._callbacks.append(handle)
        return handle

    call_soon_threadsafe = call_soon

    def call_at[*Ts](self, when: float, callback: Callable[[*Ts], object], *args: *Ts,
                     context: contextvars.Context | None = None) -> asyncio.TimerHandle:
        handle = asyncio.TimerHandle(when, callback, args, self, context)
        if self._is_in_event and when < _NEVER:
            self._add_timer(handle)
        return handle

    def _add_timer(self, handle: asyncio.TimerHandle) -> None:
        heapq.heappush(self._timers, (handle.when(), next(self.numbers), handle, handle.when() <= self._now_us / 1e6))

    def create_future(self) -> asyncio.Future[Any]:
        return _Future(loop=self)

    def create_task(self, coro: Any, *, name: object = None, **options: Any) -> asyncio.Task[Any]:
        """A task factory of the node is not called."""
        task = _Task(coro, loop=self, name=name or f"Task-{next(self.numbers)}", **options)  # asyncio would count those of all nodes.
        self._tasks[task] = None
        task.add_done_callback(self._end_task)
        return task

    def _finalize_generator(self, generator: Any) -> None:
        if self._is_in_event:
            self.create_task(generator.aclose())

    def is_running(self) -> bool:
        return True

    def stop(self) -> None:
        self._host.exit()

    def add_signal_handler[*Ts](self, sig: int, callback: Callable[[*Ts], object], *args: *Ts) -> None:
        """No signal ever arrives."""

    def remove_signal_handler(self, sig: Any) -> bool:
        return False

    def __del__(self) -> None:
        """The base class would warn that the loop is not closed."""


def _refusal(name: str) -> Callable[..., NoReturn]:
    def refuse(loop: EventLoop, *arguments: Any, **options: Any) -> NoReturn:
        loop.refuse(name, _NETWORK_ADVICE)
    return refuse


for _name in dir(asyncio.AbstractEventLoop):
    if _name.startswith(("sock_", "connect_", "subprocess_")) or _name.endswith(("_connection", "_server", "_endpoint", "info", "_reader",
                                                                                 "_writer")):
        setattr(EventLoop, _name, _refusal(_name))


def _name_of(function: Any) -> str:
    if isinstance(function, functools.partial):  # to_thread() passes its function to Context.run().
        is_wrapped = isinstance(getattr(function.func, "__self__", None), contextvars.Context) and function.args
        return _name_of(function.args[0] if is_wrapped else function.func)
    return getattr(function, "__qualname__", type(function).__name__)


def _close(close: Callable[[], object]) -> None:
    for _ in range(_CLOSES_MAX):
        try:
            close()
            return
        except RuntimeError:
            continue  # It has waited in a `finally` clause.
        except BaseException:
            return


def _stack_of(coroutine: Any) -> str:
    lines = []
    while (frame := getattr(coroutine, "cr_frame", None)) is not None:
        lines.append(f"  {frame.f_code.co_name} ({frame.f_code.co_filename}:{frame.f_lineno})\n")
        coroutine = coroutine.cr_await
    return "".join(reversed(lines))
