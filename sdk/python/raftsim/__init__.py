"""Connects a Raft implementation to raftsim: derive a class from Node, and pass it to serve()."""
import sys

# A project has a copy of this package, so no installer has checked the version. Older versions would fail at some annotation.
if sys.version_info < (3, 15):  # noqa: UP036
    raise ImportError(f"raftsim needs Python 3.15 or later, and {sys.executable} is Python {sys.version.split()[0]}")

from .files import open
from .host import Host, current
from .node import Node
from .record_log import RecordLog
from .server import serve
from .values import Command, Config, Declaration, Entry, Members, Outcome, Promise, Role, Schedule, Stat, Status, Verdict

__all__ = ["Command", "Config", "Declaration", "Entry", "Host", "Members", "Node", "Outcome", "Promise", "RecordLog", "Role", "Schedule",
           "Stat", "Status", "Verdict", "current", "open", "serve"]
