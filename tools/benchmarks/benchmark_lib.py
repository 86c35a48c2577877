"""Builds adapters and measures CPU time, for the benchmarks on real libraries."""

import ctypes
import os
import subprocess
from pathlib import Path


class Failure(Exception):
    """A step of a benchmark did not work, as opposed to a poor result."""


def build_adapter(adapters: Path, target: str) -> str:
    """Builds NAME[@VERSION] below the current directory. Returns the path of the node, or an empty string if the build fails."""
    return subprocess.run([str(adapters / "scripts/build.sh"), target], stdout=subprocess.PIPE, text=True, check=False).stdout.strip()


def tree_seconds(pid: int) -> float:
    """Returns the CPU time of the descendants of a process, living or dead."""
    children: dict[int, list[tuple[int, int]]] = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        try:
            stat = Path("/proc", name, "stat").read_bytes().rpartition(b")")[2].split()
            # The parent, and the user and system ticks of the process and of the children that it has waited for.
            children.setdefault(int(stat[1]), []).append((int(name), sum(map(int, stat[11:15]))))
        except (OSError, IndexError):
            continue  # The process has just ended.
    ticks, pending = 0, list(children.get(pid, []))
    while pending:
        child, used = pending.pop()
        ticks += used
        pending += children.get(child, [])
    return ticks / os.sysconf("SC_CLK_TCK")


def adopt_orphans() -> None:
    """Keeps the programs of dead workers in this process tree, as zombies that still show their CPU time."""
    set_child_subreaper = 36
    ctypes.CDLL(None).prctl(set_child_subreaper, 1, 0, 0, 0)
