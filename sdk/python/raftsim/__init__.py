"""Connects a Raft implementation to raftsim: derive a class from Node, and pass it to serve()."""
from .files import open
from .host import Host, current
from .node import Node
from .record_log import RecordLog
from .server import serve
from .values import Command, Config, Declaration, Entry, Members, Outcome, Promise, Role, Schedule, Stat, Status, Verdict

__all__ = ["Command", "Config", "Declaration", "Entry", "Host", "Members", "Node", "Outcome", "Promise", "RecordLog", "Role", "Schedule",
           "Stat", "Status", "Verdict", "current", "open", "serve"]
