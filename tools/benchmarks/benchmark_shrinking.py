#!/usr/bin/env python3
"""Measures the default shrinking of real findings, and prints a table.

Nodes are built below the current directory. The exit status is 0 even for long scenarios, 1 if a node does not build, no seed
gives a signature or a shrunk scenario does not reproduce it, and 2 for invalid arguments or rows.
"""

import argparse
import json
import math
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NoReturn

from benchmark_lib import Failure, adopt_orphans, build_adapter, tree_seconds

ROOT = Path(__file__).resolve().parents[2]
# A scenario of this length still fits on one screen.
STATEMENTS_GOAL = 40
SEEDS_MAX = 2000
POLL_SECONDS = 0.01
# These lines name and describe a scenario. Every other line counts as a statement, including settings and expectations.
UNCOUNTED = {"title", "kept", "reference", "cluster", "spare", "node", "mode"}
HEAD = ["| node | seed | signature | statements | shrunk | wall s | CPU s | cut short |", "|---|---:|---|---:|---:|---:|---:|---|"]


def reject(message: str) -> NoReturn:
    print(f"benchmark_shrinking: {message}", file=sys.stderr)
    sys.exit(2)


def check_status(status: int) -> None:
    if status in (2, 5) or status < 0:
        raise Failure(f"raftsim fails with status {status}")


# ---- the findings and their nodes ----


@dataclass(frozen=True)
class Finding:
    node: str
    signature: str

    @property
    def is_lab(self) -> bool:
        return self.node.startswith("lab/")

    @property
    def options(self) -> list[str]:
        return ["--format", "json"] + (["--nodes", "3..5"] if self.is_lab else [])  # Those are the clusters of `raftsim lab`.


def read_findings(path: Path) -> list[Finding]:
    try:
        lines = path.read_text(encoding="utf-8").splitlines()
    except (OSError, UnicodeError) as error:
        reject(f"cannot read {path}: {error}")
    findings = []
    for number, line in enumerate(lines, 1):
        if not line.strip() or line.startswith("#"):
            continue
        if not (row := re.fullmatch(r"((?:lab/)?[\w-]+(?:@[\w.+-]+)?)\t([^\t]+)", line)):
            reject(f"{path}:{number}: expected a node and a signature, separated by a tab")
        findings.append(Finding(*row.groups()))
    return findings


def build_lab(raftsim: Path, bug: str) -> str:
    """Like build_adapter. `raftsim lab` always runs a campaign, so it gets the shortest one, whose verdict does not matter."""
    node = Path("build/lab", f"{bug}.so")
    node.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as work:
        solution = f"{work}/{bug}"
        if subprocess.run([str(ROOT / "sdk/lab/tests/assemble.sh"), solution, "2025", bug], check=False).returncode == 0:
            subprocess.run([str(raftsim), "lab", solution, "--seed", "1", "--steps", "1", "--check", "contract", "--no-shrink",
                            "--out", work], stdout=subprocess.DEVNULL, check=False)
    return str(node) if node.is_file() else ""


def get_node(raftsim: Path, finding: Finding, built: Path | None) -> str:
    """Returns an empty string if the node does not build."""
    if built is not None:
        name = finding.node if finding.is_lab else f"adapters/{finding.node}"
        for path in (built / f"{name}.so", built / name):
            if path.is_file():
                return str(path)
    return build_lab(raftsim, finding.node.removeprefix("lab/")) if finding.is_lab else build_adapter(ROOT / "adapters", finding.node)


def find_seed(raftsim: Path, finding: Finding, node: str, seeds: range, work: Path) -> int:
    """Returns the first of the seeds that has the signature. Small batches end the search soon after it."""
    batch = 20
    for first in seeds[::batch]:
        command = [str(raftsim), "run", "--node", node, "--seeds", f"{first}..{min(first + batch - 1, seeds[-1])}", "--keep-going",
                   "--no-shrink", "--out", str(work / "search"), *finding.options]
        done = subprocess.run(command, stdout=subprocess.PIPE, check=False)
        check_status(done.returncode)
        for record in map(json.loads, done.stdout.splitlines()):
            if record["type"] == "finding" and record.get("signature") == finding.signature:
                return int(record["seed"])
    raise Failure(f"no seed up to {seeds.stop - 1} gives it")


# ---- one measurement ----


@dataclass(frozen=True)
class Moment:
    wall: float
    cpu: float


def watch(process: subprocess.Popen[bytes], out: Path) -> dict[str, Moment]:
    """Waits for the process. Returns, by suffix, the moment at which it first wrote a saved run and last wrote a scenario to the directory.

    raftsim saves the run just before it shrinks, and the scenario just before it writes the report. Observing those two files separates
    shrinking from the rest in any build.
    """
    moments: dict[str, Moment] = {}
    versions: dict[Path, int] = {}
    is_running = True
    while is_running:
        time.sleep(POLL_SECONDS)
        # The process is not reaped yet, because its CPU time would then leave the process tree.
        is_running = os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None
        for path in [*out.glob("*.run"), *out.glob("*.scn")]:
            # The saved run is written again once its harm is known.
            if path.suffix == ".run" and ".run" in moments:
                continue
            if versions.get(path) != (version := path.stat().st_mtime_ns):
                versions[path] = version
                moments[path.suffix] = Moment(time.monotonic(), tree_seconds(os.getpid()))
    return moments


def first_record(output: bytes, kind: str) -> dict[str, Any]:
    return next((record for record in map(json.loads, output.splitlines()) if record["type"] == kind), {})


def count_statements(scenario: Path) -> int:
    lines = (line.partition("#")[0].split() for line in scenario.read_text(encoding="utf-8").splitlines())
    return sum(1 for words in lines if words and words[0] not in UNCOUNTED)


@dataclass(frozen=True)
class Result:
    """If raftsim writes no scenario, the length and the times of shrinking are infinite."""

    statements: int
    shrunk: float = math.inf
    wall: float = math.inf
    cpu: float = math.inf
    is_cut_short: bool = True


def measure(raftsim: Path, finding: Finding, node: str, seed: int, work: Path) -> Result:
    out, exported = work / "out", work / "exported.scn"
    command = [str(raftsim), "run", "--node", node, "--seed", str(seed), "--export", str(exported), "--out", str(out), *finding.options]
    with open(work / "output", "wb") as output, subprocess.Popen(command, stdout=output) as process:
        moments = watch(process, out)
    check_status(process.returncode)
    record = first_record((work / "output").read_bytes(), "finding")
    if record.get("signature") != finding.signature:
        raise Failure(f"the seed gives {record.get('signature', 'no finding')} instead of {finding.signature}")
    if record["scenario"] is None:
        return Result(count_statements(exported))

    replay = [str(raftsim), "replay", record["scenario"], "--node", node, "--expect", "pass", "--format", "json"]
    replayed = first_record(subprocess.run(replay, stdout=subprocess.PIPE, check=False).stdout, "scenario")
    if replayed.get("signature") != finding.signature:
        raise Failure(f"the shrunk scenario gives {replayed.get('signature') or 'no finding'} instead of {finding.signature}")
    start, end = moments[".run"], moments[".scn"]
    return Result(count_statements(exported), count_statements(Path(record["scenario"])), end.wall - start.wall, end.cpu - start.cpu,
                  record["shrink_again"] is not None)


# ---- the table ----


def format_number(value: float, digits: int = 0) -> str:
    return "-" if math.isinf(value) else f"{value:,.{digits}f}"


def format_row(finding: Finding, seed: int, result: Result) -> str:
    cells = [finding.node, str(seed), f"`{finding.signature}`", format_number(result.statements), format_number(result.shrunk),
             format_number(result.wall, 1), format_number(result.cpu, 1), "yes" if result.is_cut_short else "no"]
    return "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"


def format_summary(results: list[Result]) -> str:
    short = sum(result.shrunk <= STATEMENTS_GOAL for result in results)
    return (f"At most {STATEMENTS_GOAL} statements: {short} of {len(results)}. "
            f"Cut short: {sum(result.is_cut_short for result in results)}. "
            f"Medians: {format_number(statistics.median(result.shrunk for result in results), 1)} statements, "
            f"{format_number(statistics.median(result.wall for result in results), 1)} s of wall time, "
            f"{format_number(statistics.median(result.cpu for result in results), 1)} s of CPU time.")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("nodes", nargs="*", metavar="NODE", help="run only the findings of these nodes")
    parser.add_argument("--raftsim", type=Path, default=ROOT / "build/raftsim", metavar="PROGRAM", help="use this build")
    parser.add_argument("--data", type=Path, default=ROOT / "tools/benchmarks/shrinking_findings.tsv", metavar="FILE",
                        help="read the findings from FILE")
    parser.add_argument("--built", type=Path, metavar="DIR", help="use the nodes that DIR/adapters and DIR/lab already contain")
    parser.add_argument("--seeds", type=int, default=SEEDS_MAX, metavar="N", help="search this many seeds for each finding")
    arguments = parser.parse_intermixed_args()
    raftsim = arguments.raftsim.resolve()
    if not raftsim.is_file() or not os.access(raftsim, os.X_OK):
        reject(f"{arguments.raftsim} is not a program")
    if arguments.built is not None and not arguments.built.is_dir():
        reject(f"--built: {arguments.built} is not a directory")
    findings = [finding for finding in read_findings(arguments.data) if finding.node in arguments.nodes or not arguments.nodes]
    missing = sorted(set(arguments.nodes) - {finding.node for finding in findings})
    if missing or not findings:
        reject(f"{arguments.data} has no findings" + "".join(f" of '{name}'" for name in missing[:1]))

    adopt_orphans()
    print(*HEAD, sep="\n", flush=True)
    nodes: dict[str, str] = {}
    last_seeds: dict[Finding, int] = {}
    results = []
    for finding in findings:
        try:
            if finding.node not in nodes:
                nodes[finding.node] = get_node(raftsim, finding, arguments.built and arguments.built.resolve())
            if not nodes[finding.node]:
                raise Failure("the node does not build")
            with tempfile.TemporaryDirectory() as work:
                seeds = range(last_seeds.get(finding, 0) + 1, arguments.seeds + 1)
                seed = last_seeds[finding] = find_seed(raftsim, finding, nodes[finding.node], seeds, Path(work))
                results.append(measure(raftsim, finding, nodes[finding.node], seed, Path(work)))
            print(format_row(finding, seed, results[-1]), flush=True)
        except Failure as failure:
            print(f"benchmark_shrinking: {finding.node}, {finding.signature}: {failure}", file=sys.stderr)
    if len(results) < len(findings):
        return 1  # A summary of the remaining findings would look like a result of the benchmark.
    print(f"\n{format_summary(results)}")
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
