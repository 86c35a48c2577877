"""Makes functions the client of an executable server: pass at least put and get to serve().

Each request runs in a thread of its own, so a function may block, and may use any library. An exception means that the result is
unknown, but a failed assert is a finding. Each start of a node gets a copy of the client as it was when it called serve().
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
          leader: Callable[[], int | None] | None = None,
          **own_operations: Callable[[], object]) -> None:
    """Answers requests until the input ends. The description lists the optional functions under `operations`.

    get(key) and local_get(key) return None for an absent key; only the second may be stale. cas(key, expected, value) returns whether it
    has set the value, and gets None if the key must be absent. ready() returns whether a new cluster can survive faults. leader() returns
    the number of the node that this server takes for the leader.

    Any other keyword is one of the description's `own-operations`, with "_" for "-". It must change no key that starts with "k".
    """
    functions: Mapping[str, Callable[..., object] | None] = {
        "put": put, "get": get, "delete": delete, "cas": cas, "local-get": local_get, "ready": ready, "leader": leader,
        **{name.replace("_", "-"): function for name, function in own_operations.items()}}
    sys.stdout = sys.stderr  # What the functions print is no answer.
    random = sys.modules.get("random")
    if random is None or random.getstate()[1][-1] == 624:  # No random number has been used, so copies share none.
        os.write(1, b"copyable\n")
    for line in sys.stdin:
        if random is not None:
            random.seed()
            random = None
        number, operation, *arguments = line.split()
        if functions.get(operation) is None:
            sys.exit(f"the description lists the operation {operation}, but serve() has no function for it")
        _thread.start_new_thread(_answer, (number, operation, functions[operation], arguments))


def _answer(number: str, operation: str, function: Callable[..., object], arguments: list[str]) -> None:
    try:
        answer = _describe(operation, function(*(None if word == "-" else word for word in arguments)))
    except Refused as error:
        answer = f"refused {error}"
    except AssertionError as error:
        answer = _describe_assertion(error)
    except (NameError, TypeError, AttributeError, ImportError) as error:  # These are mistakes in the client.
        sys.excepthook(type(error), error, error.__traceback__)
        os._exit(1)
    except Exception as error:
        answer = f"unknown {type(error).__name__}: {error}"
    os.write(1, f"{number} {answer}".replace("\n", " ").encode(errors="replace") + b"\n")


def _describe_assertion(error: AssertionError) -> str:
    """An assertion within a library says nothing about the server."""
    last = error.__traceback__
    while last is not None and last.tb_next is not None:
        last = last.tb_next
    path = last.tb_frame.f_code.co_filename if last is not None else ""
    if last is None or not path.startswith("/project/") or "/site-packages/" in path:
        return f"unknown AssertionError: {error}"
    return f"violation {str(error) or 'an assertion fails'} ({os.path.basename(path)}:{last.tb_lineno})"


def _describe(operation: str, result: object) -> str:
    if operation == "cas":
        if not isinstance(result, bool):
            raise TypeError(f"cas() returns {result!r} instead of True or False")
        return "ok" if result else "mismatch"
    if operation == "ready":
        return "ok" if result else "refused not yet"
    if operation not in ("get", "local-get", "leader") or result is None:
        return "ok"
    return f"ok {result.decode(errors='replace') if isinstance(result, bytes) else result}"
