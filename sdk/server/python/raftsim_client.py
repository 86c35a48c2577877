"""Makes functions the client of an executable server: pass at least put and get to serve().

Each request runs in a thread of its own, so a function may block, and may use any library. An exception means that the result is
unknown. The client starts again after every crash, so this module imports as little as it can.
"""
from __future__ import annotations

import _thread
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Callable, Mapping


class Refused(Exception):
    """The request has had no effect, and never will."""


def serve(put: Callable[[str, str], object], get: Callable[[str], str | bytes | None], *,
          delete: Callable[[str], object] | None = None,
          cas: Callable[[str, str | None, str], bool] | None = None,
          local_get: Callable[[str], str | bytes | None] | None = None,
          ready: Callable[[], bool] | None = None,
          leader: Callable[[], int | None] | None = None) -> None:
    """Answers requests until the input ends. The description lists the optional functions under `operations`.

    get(key) and local_get(key) return None for an absent key; only the second may be stale. cas(key, expected, value) returns whether it
    has set the value, and gets None if the key must be absent. ready() returns whether a new cluster can survive faults. leader() returns
    the number of the node that this server takes for the leader.
    """
    functions: Mapping[str, Callable[..., object] | None] = {
        "put": put, "get": get, "delete": delete, "cas": cas, "local-get": local_get, "ready": ready, "leader": leader}
    sys.stdout = sys.stderr  # What the functions print is no answer.
    for line in sys.stdin:
        number, operation, *arguments = line.split()
        if functions[operation] is None:
            sys.exit(f"the description lists the operation {operation}, but serve() has no function for it")
        _thread.start_new_thread(_answer, (number, operation, functions[operation], arguments))


def _answer(number: str, operation: str, function: Callable[..., object], arguments: list[str]) -> None:
    try:
        answer = _describe(operation, function(*(None if word == "-" else word for word in arguments)))
    except Refused as error:
        answer = f"refused {error}"
    except (NameError, TypeError, AttributeError, ImportError) as error:  # These are mistakes in the client.
        sys.excepthook(type(error), error, error.__traceback__)
        os._exit(1)
    except Exception as error:
        answer = f"unknown {type(error).__name__}: {error}"
    os.write(1, f"{number} {answer}".replace("\n", " ").encode(errors="replace") + b"\n")


def _describe(operation: str, result: object) -> str:
    if operation == "cas":
        if not isinstance(result, bool):
            raise TypeError(f"cas() returns {result!r} instead of True or False")
        return "ok" if result else "mismatch"
    if operation == "ready":
        return "ok" if result else "refused not yet"
    if operation in ("put", "delete") or result is None:
        return "ok"
    return f"ok {result.decode(errors='replace') if isinstance(result, bytes) else result}"
