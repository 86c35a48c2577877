"""Makes functions the client of an executable server: pass at least put and get to serve().

Each request runs in a thread of its own, so a function may block, and may use any library. An exception means that the result is
unknown, but a failed assert is a finding. If the description allows `copied-client`, each start of a node gets a copy of the client as
it was when it called serve().
"""
from __future__ import annotations

import _thread
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Mapping
    from types import FrameType
    from typing import Any

_own_packages = {"__main__"}  # Their assertions are the user's, wherever they are installed.
_requests: dict[int, str] = {}  # The number of the request that each thread serves.


class Refused(Exception):
    """The request has had no effect, and never will."""


def report_revisions(revision: int, store_revision: int = 0) -> None:
    """Call it within put, get or another function for a key, in that function's thread, if the server numbers its changes.

    `revision` is that of the change which the request has made, or which wrote the value that it has read. `store_revision` is the
    newest one of the whole store at that time, if all keys share one sequence. Pass 0 for either if it is unknown.
    """
    _print(_requests[_thread.get_ident()], f"revision {int(revision)} {int(store_revision)}")


def serve(put: Callable[[str, str], object], get: Callable[[str], str | bytes | None], *,
          delete: Callable[[str], object] | None = None,
          cas: Callable[[str, str | None, str], bool] | None = None,
          local_get: Callable[[str], str | bytes | None] | None = None,
          ready: Callable[[], bool] | None = None,
          leader: Callable[[], int | None] | None = None,
          checksum: Callable[[], tuple[int, object]] | None = None,
          leave: Callable[[int], object] | None = None,
          join: Callable[[int], object] | None = None,
          **own_operations: Callable[[], object]) -> None:
    """Answers requests until the input ends. The description lists the optional functions under `operations`.

    get(key) and local_get(key) return None for an absent key; only the second may be stale. cas(key, expected, value) returns whether it
    has set the value, and gets None if the key must be absent. ready() returns whether a new cluster can survive faults. leader() returns
    the number of the node that this server takes for the leader. checksum() returns this server's applied index, and a hash of its state
    at exactly that index.

    leave(node) removes the node with that number from the cluster, and join(node) adds it again. Each returns once that is committed,
    also if it was already, and is repeated at other nodes until it does.

    Any other keyword is one of the description's `own-operations`, with "_" for "-". It must change no key that starts with "k".
    """
    functions: Mapping[str, Callable[..., object] | None] = {
        "put": put, "get": get, "delete": delete, "cas": cas, "local-get": local_get, "ready": ready, "leader": leader,
        "checksum": checksum, "leave": leave, "join": join,
        **{name.replace("_", "-"): function for name, function in own_operations.items()}}
    sys.stdout = sys.stderr  # What the functions print is no answer.
    caller = sys._getframe(1).f_globals
    _own_packages.add((caller.get("__package__") or caller["__name__"]).partition(".")[0])
    _watch_threads()
    for count, line in enumerate(sys.stdin):
        if count == 0 and "random" in sys.modules:
            sys.modules["random"].seed()  # Copies would otherwise draw the same numbers.
        if count == 0 and not __debug__:
            _print("0", "unknown AssertionError: Python's option -O has removed all assert statements")
        number, operation, *arguments = line.split()
        if (function := functions.get(operation)) is None:
            sys.exit(f"the description lists the operation {operation}, but serve() has no function for it")
        _thread.start_new_thread(_answer, (number, operation, function, arguments))


def _answer(number: str, operation: str, function: Callable[..., object], arguments: list[str]) -> None:
    _requests[_thread.get_ident()] = number
    try:
        values = map(int, arguments) if operation in ("leave", "join") else (None if word == "-" else word for word in arguments)
        answer = _describe(operation, function(*values))
    except Exception as error:
        answer = _describe_error(error)
    del _requests[_thread.get_ident()]
    _print(number, answer)


def _describe_error(error: Exception) -> str:
    assertion = _describe_assertions(error)
    if assertion.startswith("violation"):
        return assertion
    if isinstance(error, Refused):
        return f"refused {error}"
    if isinstance(error, (NameError, TypeError, AttributeError, ImportError)):  # These are mistakes in the client.
        sys.excepthook(type(error), error, error.__traceback__)
        os._exit(1)
    return assertion or f"unknown {type(error).__name__}: {error}"


def _print(number: str, answer: str) -> None:
    os.write(1, f"{number} {answer}".replace("\n", " ").encode(errors="replace") + b"\n")


def _watch_threads() -> None:
    """An assertion in a thread that the client has started belongs to no request, and is reported with the number 0."""
    # Importing threading would slow down each start. A later import takes its hook from _thread.
    module, name = (sys.modules["threading"], "excepthook") if "threading" in sys.modules else (_thread, "_excepthook")
    earlier_hook = getattr(module, name, None)

    def hook(failure: Any) -> None:
        answer = _describe_assertions(failure.exc_value)
        if answer:
            _print("0", answer)
        if earlier_hook is not None:
            earlier_hook(failure)

    setattr(module, name, hook)


def _describe_assertions(error: BaseException) -> str:
    """Returns the answer if the error is a failed assertion, wraps one, or hides one as a failed cleanup does. Otherwise returns ""."""
    errors = [error]
    for outer in errors:
        members = getattr(outer, "exceptions", None)  # An ExceptionGroup has them.
        context = None if outer.__suppress_context__ else outer.__context__
        for inner in (outer.__cause__, context, *(members if isinstance(members, tuple) else ())):
            if isinstance(inner, BaseException) and not any(inner is known for known in errors):
                errors.append(inner)
    answers = [_describe_assertion(inner) for inner in errors if isinstance(inner, AssertionError)]
    return max(answers, key=lambda answer: answer.startswith("violation"), default="")


def _describe_assertion(error: AssertionError) -> str:
    """An assertion of a library says nothing about the server."""
    verdict, place = "unknown AssertionError:", "an unknown place"
    is_in_helper = False
    entry = error.__traceback__
    while entry is not None:
        frame = entry.tb_frame
        is_own = not _is_library(frame)
        is_in_helper = not is_own and (is_in_helper or _is_assertion_helper(frame))
        if not is_in_helper:
            verdict = "violation" if is_own else "unknown AssertionError:"
            place = f"{os.path.basename(frame.f_code.co_filename)}:{entry.tb_lineno}"
        entry = entry.tb_next
    return f"{verdict} {str(error) or 'an assertion fails'} ({place})"


def _is_assertion_helper(frame: FrameType) -> bool:
    """Such a function fails on behalf of its caller. The two marks are those that unittest and pytest look for."""
    return "__unittest" in frame.f_globals or "__tracebackhide__" in frame.f_locals or frame.f_code.co_name.startswith("assert")


def _is_library(frame: FrameType) -> bool:
    """Returns whether the code belongs to Python, or to a package that was installed for it."""
    package = frame.f_globals.get("__name__", "__main__").partition(".")[0]
    if package in _own_packages:
        return False
    path = os.path.realpath(frame.f_globals.get("__file__") or frame.f_code.co_filename)
    if "/site-packages/" in path or "/dist-packages/" in path or path.startswith(os.path.realpath(os.path.dirname(os.__file__)) + "/"):
        return True
    # `pip install --target` leaves a package's metadata beside it.
    roots = [os.path.realpath(entry) for entry in sys.path]
    roots = [root for root in roots if root != "/project" and path.startswith(root + "/") and os.path.isdir(root)]
    return any(name.endswith(".dist-info") for root in roots for name in os.listdir(root))


def _describe(operation: str, result: object) -> str:
    if operation == "cas":
        if not isinstance(result, bool):
            raise TypeError(f"cas() returns {result!r} instead of True or False")
        return "ok" if result else "mismatch"
    if operation == "ready":
        return "ok" if result else "refused not yet"
    if operation == "checksum" and isinstance(result, tuple) and len(result) == 2:
        return f"ok {result[0]} {result[1].hex() if isinstance(result[1], bytes) else result[1]}"
    if operation not in ("get", "local-get", "leader") or result is None:
        return "ok"
    return f"ok {result.decode(errors='replace') if isinstance(result, bytes) else result}"
