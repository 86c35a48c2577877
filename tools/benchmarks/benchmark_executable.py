#!/usr/bin/env python3
"""Runs examples/server as an executable with each mutant of the core that can show in it, and counts the findings.

Each campaign has three nodes, and continues after findings. The mutants alternate between a half on which campaigns may be tuned, and a
half that is kept back. With --shrink, each campaign ends at its first finding instead, and the length of its scenario is printed.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from benchmark_lib import adopt_orphans, tree_seconds
from harm import count_statements

ROOT = Path(__file__).resolve().parents[2]
OWN_FILES = ROOT / "tools/benchmarks/server"
FEATURES = {"check-quorum", "crashes", "hung-disks", "power-loss", "pre-vote", "reads", "snapshots", "storage-files", "unordered-links"}
# These mutants apply, but cannot show here, because the benchmark lacks what they need.
HIDDEN = {"asynchronous syncs": "C10 C15 D01", "a durable or lagging state machine": "D04 D07 S07", "more nodes": "E02 L02",
          "leases": "RD05 RD10", "corruption": "ST10 ST15", "faults at the first start": "ST14"}
SHRINKING_SEEDS = 15


def possible_mutants() -> dict[str, Path]:
    mutants = {}
    for patch in sorted((ROOT / "fuzz/mutants").glob("*.patch")):
        text = patch.read_text()
        needs = " ".join(re.findall(r"^needs: (.*)", text, re.M)).split()
        paths = set(re.findall(r"^\+\+\+ b/(\S+)", text, re.M)) - {"raft/host/core.c"}
        if set(needs) <= FEATURES and paths and all(re.fullmatch(r"raft/\w+\.[ch]", path) for path in paths):
            mutants[patch.name.split("-")[0]] = patch
    return mutants


def build(work: Path, mutant: Path | None) -> Path:
    """Returns the description. The core's assertions are off, as in a released server."""
    server = work / "examples/server"
    shutil.copytree(ROOT / "raft", work / "raft", ignore=shutil.ignore_patterns("tests"))
    shutil.copytree(ROOT / "examples/server", server)
    for patch in filter(None, [OWN_FILES / "executable.patch", mutant]):
        subprocess.run(["patch", "--quiet", "--strip=1", f"--directory={work}", f"--input={patch}"], check=True)
    core = [str(path) for path in (work / "raft").glob("*.c") if path.name != "example.c"]
    compiler = [os.environ.get("CC", "cc"), "-O1", "-w", "-msse4.2", "-DNDEBUG", "-D_GNU_SOURCE", "-I.",
                f"-I{work}/raft", f"-I{ROOT}/include"]
    subprocess.run([*compiler, "-o", "server", "server.c", *core], cwd=server, check=True)
    subprocess.run([*compiler, "-o", "line_client", str(OWN_FILES / "line_client.c")], cwd=server, check=True)
    shutil.copy(OWN_FILES / "core_decoder.py", server)
    return Path(shutil.copy(OWN_FILES / "kv.server", server))


def campaign(raftsim: Path, description: Path, first_seed: int, seeds: int) -> list[str]:
    """The server has too few keys for a warm-up."""
    return [str(raftsim), "run", "--node", description.name, "--nodes", "3", "--seeds", f"{first_seed}..{first_seed + seeds - 1}",
            "-j", "1", "--set", "warm-up=0"]


def used_seconds() -> float:
    return tree_seconds(os.getpid()) + sum(os.times()[2:4])


def shrink_first_finding(raftsim: Path, description: Path, first_seed: int) -> str:
    """Describes the result. Its time includes the seeds, and the search for a harm."""
    before = used_seconds()
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run([*campaign(raftsim, description, first_seed, SHRINKING_SEEDS), "--out", out], cwd=description.parent,
                              capture_output=True, text=True, check=False)
        scenario = next((path.read_text() for path in Path(out).glob("*.scn")), "")
    if signature := re.search(r'^kept "([^"]*)"', scenario, re.M):
        return f"{count_statements(scenario):5} statements, {used_seconds() - before:3.0f} CPU s, {signature[1]}"
    if done.returncode != 0:
        return f"no scenario, and the exit status is {done.returncode}"
    return f"no finding in {SHRINKING_SEEDS} seeds"


def count_findings(raftsim: Path, description: Path, seconds: float, first_seed: int) -> tuple[int, int]:
    """Returns the numbers of findings and of seeds."""
    command = [*campaign(raftsim, description, first_seed, 100000), "--keep-going", "--no-shrink", "--format", "json"]
    before = tree_seconds(os.getpid())
    with tempfile.TemporaryFile("w+") as out:
        with subprocess.Popen(command, cwd=description.parent, stdout=out, stderr=subprocess.DEVNULL) as process:
            while process.poll() is None and tree_seconds(os.getpid()) - before < seconds:
                time.sleep(0.25)
            process.terminate()
        out.seek(0)
        summary = json.loads(out.readlines()[-1])
    return summary["failures"], summary["runs"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim", type=Path, nargs="+", help="the builds to compare, which take turns")
    parser.add_argument("--half", choices=["tuning", "kept"], help="default: both")
    parser.add_argument("--only", nargs="+", metavar="ID", help="these mutants; 'none' is the correct server")
    parser.add_argument("--seconds", type=float, default=30, help="the CPU time of each campaign (default: 30)")
    parser.add_argument("--first-seed", type=int, default=1)
    parser.add_argument("--shrink", action="store_true", help=f"shrink the first finding of {SHRINKING_SEEDS} seeds")
    options = parser.parse_args()
    adopt_orphans()
    mutants = possible_mutants()
    half = list(mutants)[{"tuning": slice(0, None, 2), "kept": slice(1, None, 2), None: slice(None)}[options.half]]
    names = options.only or [name for name in half if name not in " ".join(HIDDEN.values()).split()]
    counts: list[list[int]] = [[] for _ in options.raftsim]
    for name in names:
        with tempfile.TemporaryDirectory() as work:
            description = build(Path(work), None if name == "none" else mutants[name])
            if options.shrink:
                for raftsim in options.raftsim:
                    print(f"{name:5}", shrink_first_finding(raftsim.resolve(), description, options.first_seed), flush=True)
                continue
            results = [count_findings(raftsim.resolve(), description, options.seconds, options.first_seed) for raftsim in options.raftsim]
        print(f"{name:5}", *(f"{findings:5} of {seeds:4} seeds" for findings, seeds in results), flush=True)
        for column, (findings, _) in zip(counts, results):
            column.append(findings)
    if options.shrink:
        return
    for raftsim, column in zip(options.raftsim, counts):
        rate = 60 * sum(column) / options.seconds / len(column)
        print(f"{raftsim}: {sum(map(bool, column))} of {len(column)} found, {rate:.1f} findings per CPU minute")


if __name__ == "__main__":
    main()
