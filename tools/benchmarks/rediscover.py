#!/usr/bin/env python3
"""Runs the rediscovery benchmark (docs/evidence/rediscovery.md), and prints its table.

For each published bug, a campaign on the affected release looks for the bug's signature, and one on the fixed release must not find
it. Rows that share a release share its campaign. The exit status is 0 even for misses, 1 if a release does not build or a scenario
does not show its bug, and 2 for invalid arguments or rows.

Each campaign is `raftsim run --node NODE --keep-going --no-shrink -j 1` from seed 1. No option depends on a bug, but
adapters/NAME/rediscovery-options can add options for all releases of a library. "Found" means that a finding has the signature of the
bug's scenario. "Gone" means that the fixed release shows that signature neither in the scenario nor in five times the seeds, at least
100, within the same CPU limit.
"""

import argparse
import json
import os
import re
import select
import shlex
import signal
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NoReturn

from benchmark_lib import Failure, adopt_orphans, build_adapter, tree_seconds

SECONDS = 60.0
# The fixed release gets this multiple of the seeds that the affected one needed, but at least the minimum.
SEEDS_FACTOR, SEEDS_MIN = 5, 100
HEAD = ["library", "bug", "affected", "campaign", "CPU s", "fixed", "with the fix"]
GONE = "gone"


def reject(message: str) -> NoReturn:
    print(f"rediscover: {message}", file=sys.stderr)
    sys.exit(2)


# ---- the data file ----


@dataclass(frozen=True)
class Bug:
    adapter: str
    affected: str
    fixed: str  # Or "open".
    url: str
    pattern: str  # Or "-" if no check reports the bug.
    description: str
    scenario: str  # Relative to the directory of the adapters.
    reason: str  # Why campaigns miss the bug, or "-".

    def matches(self, signature: str | None) -> bool:
        return re.fullmatch(".*".join(map(re.escape, self.pattern.split("*"))), signature or "") is not None


def adapters_of(data: Path) -> Path:
    """Returns the directory of the adapters. The data file lies in it, or in its subdirectory `tables`."""
    directory = data.parent.resolve()
    return directory.parent if directory.name == "tables" else directory


def find_problem(bug: Bug, directory: Path) -> str | None:
    if not re.fullmatch(r"[a-z0-9_-]+", bug.adapter) or not (directory / bug.adapter / "needs").is_file():
        return f"unknown adapter '{bug.adapter}'"
    for version in (bug.affected, bug.fixed):
        if not re.fullmatch(r"[0-9A-Za-z][0-9A-Za-z.+-]*", version):
            return f"invalid version '{version}'"
    if bug.affected in (bug.fixed, "open"):
        return "the affected version must be a release without the fix"
    if not re.fullmatch(r"https://\S+", bug.url):
        return f"'{bug.url}' is not the URL of a report"
    if not re.fullmatch(r"[a-z-]+/.+|hung|-", bug.pattern):
        return f"the pattern '{bug.pattern}' does not start with the name of a check"
    if bug.pattern == bug.reason == "-":
        return "a row needs a pattern, or the reason of a miss"
    return None if (directory / bug.scenario).is_file() else f"the scenario '{bug.scenario}' does not exist"


def read_bugs(path: Path) -> list[Bug]:
    try:
        lines = path.read_text(encoding="utf-8").splitlines()
    except (OSError, UnicodeError) as error:
        reject(f"cannot read {path}: {error}")
    bugs: list[Bug] = []
    for number, line in enumerate(lines, 1):
        if not line.strip() or line.startswith("#"):
            continue
        columns = [column.strip() for column in line.split("\t")]
        if len(columns) != 8 or "" in columns:
            reject(f"{path}:{number}: expected 8 columns that are separated by tabs and not empty")
        bug = Bug(*columns)
        is_repeated = any((bug.url, bug.pattern) == (other.url, other.pattern) for other in bugs)
        if problem := "the row repeats an earlier one" if is_repeated else find_problem(bug, adapters_of(path)):
            reject(f"{path}:{number}: {problem}")
        bugs.append(bug)
    return bugs


# ---- campaigns ----


@dataclass
class Campaign:
    runs: int = 0
    hits: dict[Bug, tuple[int, float]] = field(default_factory=dict)  # The first matching seed, and the CPU time until then.


class Library:
    """Builds the releases of one library, and runs raftsim on them."""

    def __init__(self, raftsim: Path, directory: Path, name: str, seconds: float) -> None:
        self.raftsim, self.directory, self.name, self.seconds = raftsim, directory, name, seconds
        options = directory / name / "rediscovery-options"
        self.options = shlex.split(options.read_text(encoding="utf-8"), comments=True) if options.exists() else []
        self.nodes: dict[str, str] = {}

    def node(self, version: str) -> str:
        if version not in self.nodes:
            self.nodes[version] = build_adapter(self.directory, f"{self.name}@{version}")
        if not self.nodes[version]:
            raise Failure(f"{version} does not build")
        return self.nodes[version]

    def shows(self, version: str, bug: Bug) -> bool:
        """Replays the scenario without its expectations, as raftsim does to tell whether a known finding is stale.

        If no check reports the bug, the scenario expects the correct behaviour instead, and must fail.
        """
        command = [str(self.raftsim), "replay", str(self.directory / bug.scenario), "--node", self.node(version), "--format", "json"]
        options = [] if bug.pattern == "-" else ["--expect", "pass"]
        done = subprocess.run(command + options, stdout=subprocess.PIPE, text=True, check=False)
        results = [record for record in map(json.loads, done.stdout.splitlines()) if record["type"] == "scenario"]
        if not results or results[0]["outcome"] == "skipped":
            raise Failure(f"the scenario does not run on {version}")
        return done.returncode != 0 if bug.pattern == "-" else bug.matches(results[0].get("signature"))

    def campaign(self, version: str, bugs: list[Bug], seeds: int) -> Campaign:
        """Runs until every bug is found, or the seeds or the CPU time are used up."""
        command = [str(self.raftsim), "run", "--node", self.node(version), *self.options, "--seeds", f"1..{seeds}", "-j", "1",
                   "--keep-going", "--no-shrink", "--format", "json"]
        print(f"rediscover: campaign on {self.name} {version}", file=sys.stderr)
        result, start = Campaign(), tree_seconds(os.getpid())
        with tempfile.TemporaryDirectory() as out, tempfile.TemporaryFile() as errors, \
                subprocess.Popen(command + ["--out", out], stdout=subprocess.PIPE, stderr=errors, bufsize=0) as process:
            assert process.stdout is not None
            rest, used, is_stopped = b"", 0.0, False
            while True:
                if select.select([process.stdout], [], [], 0.25)[0]:
                    if not (data := process.stdout.read(1 << 20)):
                        break
                    *lines, rest = (rest + data).split(b"\n")
                else:
                    lines = []
                used = max(used, tree_seconds(os.getpid()) - start)
                for line in lines:
                    self.note(result, json.loads(line), bugs, used)
                if not is_stopped and (used > self.seconds or len(result.hits) == len(bugs)):
                    process.send_signal(signal.SIGINT)
                    is_stopped = True
            if process.wait() in (2, 5) or not (is_stopped or result.runs):
                errors.seek(0)
                sys.stderr.write(errors.read().decode(errors="replace"))
                raise Failure(f"the campaign on {version} fails with status {process.returncode}")
        return result

    def note(self, result: Campaign, record: dict[str, Any], bugs: list[Bug], used: float) -> None:
        if record["type"] == "summary":
            result.runs = record["runs"]
        elif record["type"] == "finding" and used <= self.seconds:
            for bug in bugs:
                if bug.matches(record["signature"]):
                    result.hits.setdefault(bug, (record["seed"], used))


# ---- the benchmark ----


@dataclass
class Row:
    bug: Bug
    seed: int = 0  # The first that finds the bug; 0 for a miss.
    campaign: str = ""
    seconds: str = ""
    fix: str = ""
    has_failed: bool = False

    def fail(self, failure: Failure) -> str:
        print(f"rediscover: {self.bug.adapter}, {self.bug.url}: {failure}", file=sys.stderr)
        self.has_failed = True
        return f"error: {failure}"


def search(library: Library, version: str, rows: list[Row]) -> None:
    sought = [row.bug for row in rows if row.bug.pattern != "-"]
    campaign = library.campaign(version, sought, 2**62) if sought else Campaign()
    for row in rows:
        hit = campaign.hits.get(row.bug)
        if not library.shows(version, row.bug):
            row.campaign = row.fail(Failure(f"the scenario does not show the bug on {version}"))
        elif row.bug.pattern == "-":
            row.campaign = "missed: no check reports it"
        elif hit and row.bug.reason == "-":
            row.seed, row.campaign, row.seconds = hit[0], f"found at seed {hit[0]}", f"{hit[1]:.1f}"
        else:
            # Nobody has seen that a finding of a known miss shows this bug, and not another with its signature.
            row.campaign = f"missed (seed {hit[0]} has the signature)" if hit else f"missed in {campaign.runs:,} seeds"


def confirm(library: Library, version: str, rows: list[Row]) -> None:
    found = [row for row in rows if row.seed]
    seeds = max([SEEDS_MIN] + [SEEDS_FACTOR * row.seed for row in found])
    campaign = library.campaign(version, [row.bug for row in found], seeds) if found else Campaign()
    for row in rows:
        if library.shows(version, row.bug):
            row.fix = "the scenario still fails"
        elif not row.seed:
            row.fix = "the scenario passes"
        elif row.bug in campaign.hits:
            row.fix = f"the scenario passes, but seed {campaign.hits[row.bug][0]} has the signature"
        else:
            row.fix = f"{GONE} in {campaign.runs:,} seeds"


def measure(library: Library, bugs: list[Bug]) -> list[Row]:
    rows = [Row(bug) for bug in bugs]
    for version in dict.fromkeys(bug.affected for bug in bugs):
        group = [row for row in rows if row.bug.affected == version]
        try:
            search(library, version, group)
        except Failure as failure:
            for row in group:
                row.seed, row.seconds, row.campaign = 0, "", row.fail(failure)
    testable = [row for row in rows if row.bug.fixed != "open" and not row.has_failed]
    for version in dict.fromkeys(row.bug.fixed for row in testable):
        group = [row for row in testable if row.bug.fixed == version]
        try:
            confirm(library, version, group)
        except Failure as failure:
            for row in group:
                row.fix = row.fail(failure)
    return rows


# ---- the table ----


def cells_of(row: Row) -> list[str]:
    bug = row.bug
    return [bug.adapter, bug.description.rstrip("."), bug.affected, row.campaign, row.seconds or "-", bug.fixed, row.fix or "-"]


def format_table(rows: list[Row]) -> str:
    return "".join("\t".join(cells) + "\n" for cells in [HEAD, *map(cells_of, rows)])


def format_totals(rows: list[Row], seconds: float) -> str:
    found = [row for row in rows if row.seed]
    fixed = [row for row in found if row.bug.fixed != "open"]
    gone = [row for row in fixed if row.fix.startswith(GONE)]
    return (f"Found within {seconds:g} CPU seconds: {len(found)} of {len(rows)} ({100 * len(found) // len(rows)} %). "
            f"Of those that a release has fixed, gone with the fix: {len(gone)} of {len(fixed)}.")


def main() -> int:
    root = Path(__file__).resolve().parents[2]
    parser = argparse.ArgumentParser(prog="./dev rediscover", description=__doc__)
    parser.add_argument("adapters", nargs="*", metavar="ADAPTER", help="run only the rows of these adapters")
    parser.add_argument("--seconds", type=float, default=SECONDS, help="limit each campaign to this CPU time (default 60)")
    parser.add_argument("--raftsim", type=Path, default=root / "build/raftsim", metavar="PROGRAM", help="use this build")
    parser.add_argument("--data", type=Path, default=root / "adapters/tables/published.tsv", metavar="FILE", help="read the bugs from FILE")
    arguments = parser.parse_intermixed_args()
    if not arguments.seconds > 0:
        reject("--seconds: expected a positive number")
    if not os.access(arguments.raftsim, os.X_OK):
        reject(f"{arguments.raftsim} is not a program")
    bugs = read_bugs(arguments.data)
    listed = sorted({bug.adapter for bug in bugs})
    names = sorted(set(arguments.adapters)) or listed
    if not listed or not set(names) <= set(listed):
        reject(f"{arguments.data} has no rows" + "".join(f" of '{name}'" for name in names if name not in listed))

    adopt_orphans()
    rows: list[Row] = []
    for name in names:
        library = Library(arguments.raftsim.resolve(), adapters_of(arguments.data), name, arguments.seconds)
        rows += measure(library, [bug for bug in bugs if bug.adapter == name])
    print(f"{format_table(rows)}\n{format_totals(rows, arguments.seconds)}")
    return 1 if any(row.has_failed for row in rows) else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
