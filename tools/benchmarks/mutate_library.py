#!/usr/bin/env python3
"""Tests whether a library's known findings hide new bugs, on mechanical mutants of its Go source.

The seed orders the mutants. One is real if a campaign without known findings shows a signature significantly more often than it does for
the unchanged library. The first COUNT real mutants then get the maintainers' job. The exit status is 0 even if that job stays green, 1 if
a tool fails, and 2 for invalid arguments.
"""

import argparse
import itertools
import json
import math
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from benchmark_lib import Failure
from mutate_template import digest

ADAPTERS = Path(__file__).resolve().parents[2] / "adapters"
# The module of each adapter, and its files that implement the protocol.
LIBRARIES = {
    "etcd-raft": ("go.etcd.io/raft/v3", ["raft.go", "log.go", "log_unstable.go", "read_only.go", "tracker/progress.go"]),
    "hashicorp-raft": ("github.com/hashicorp/raft", ["raft.go", "replication.go", "commitment.go", "snapshot.go"]),
}
# The trial of a mutant ends after the first of these ranges that shows it to be real.
TRIAL_SEEDS = ["1..16", "17..96", "97..400"]
SIGNIFICANCE = 0.01
JOB_SEEDS = "1..2000"

# ---- the generator ----

OPERATORS = {" < ": " <= ", " <= ": " < ", " > ": " >= ", " >= ": " > ", " && ": " || ", " || ": " && ", " == ": " != ", " != ": " == "}
# An assignment, an increment or a call, on one line.
STATEMENT = re.compile(r"\t+(?:[\w.\[\]]+ [-+]?= .*[^{(,|&]|[\w.\[\]]+\+\+|[\w.]+\(.*\))")
# Logging, metrics and the handling of errors are no part of the protocol.
IRRELEVANT = re.compile(r"[lL]ogger|metrics\.|trace[A-Z]|fmt\.|panic\(|\berr\b|\bnil\b|\.R?(Unl|L)ock\(")


@dataclass(frozen=True)
class Mutation:
    file: str
    line: int  # The first is 1.
    old: str
    new: str

    def apply(self, source: str) -> str:
        lines = source.split("\n")
        lines[self.line - 1] = self.new
        return "\n".join(lines)

    def __str__(self) -> str:
        return f"{self.file}:{self.line} {self.old.strip()} => {self.new.strip() or '(dropped)'}"


def edits(code: str) -> Iterator[tuple[str, str]]:
    """Yields the kind and the new code of each mutation of a line."""
    if not code.startswith("\t") or '"' in code or IRRELEVANT.search(code):
        return
    for old, new in OPERATORS.items():
        for match in re.finditer(re.escape(old), code):
            yield "operator", code[: match.start()] + new + code[match.end() :]
    for match in re.finditer(r" ?[-+] ?1\b", code):
        yield "operator", code[: match.start()] + code[match.end() :]
    if STATEMENT.fullmatch(code):
        yield "drop", ""
    if condition := re.fullmatch(r"(\t+(?:} else )?if )([^;]*) {", code):
        yield "guard", f"{condition[1]}false && ({condition[2]}) {{"


def generate(sources: dict[str, str], seed: int) -> list[Mutation]:
    """Returns all mutations in the order of the seed, taking the kinds in turn so that none crowds out the others."""
    kinds: dict[str, list[Mutation]] = {"operator": [], "drop": [], "guard": []}
    for file, source in sources.items():
        for number, line in enumerate(source.split("\n"), 1):
            code = line.split("//")[0].rstrip()
            for kind, new in edits(code):
                kinds[kind].append(Mutation(file, number, code, new))
    shuffled = [sorted(kind, key=lambda mutation: digest(seed, str(mutation))) for kind in kinds.values()]
    return [mutation for turn in itertools.zip_longest(*shuffled) for mutation in turn if mutation is not None]


# ---- building and running ----


class Library:
    """A copy of the release that an adapter pins, in a directory that also receives its node."""

    def __init__(self, adapter: str, work: Path) -> None:
        module, files = LIBRARIES[adapter]
        answer = subprocess.run(["go", "mod", "download", "-json", module], cwd=ADAPTERS / adapter, stdout=subprocess.PIPE, check=False)
        if answer.returncode != 0:
            raise Failure(f"cannot download {module}: {answer.stdout.decode()}")
        self.adapter, self.work, self.copy = adapter, work, work / "library"
        shutil.copytree(json.loads(answer.stdout)["Dir"], self.copy)
        subprocess.run(["chmod", "-R", "u+w", self.copy], check=True)
        self.sources = {file: (self.copy / file).read_text() for file in files}

    def build(self, mutation: Mutation | None) -> Path | None:
        for file, source in self.sources.items():
            (self.copy / file).write_text(mutation.apply(source) if mutation and mutation.file == file else source)
        command = [str(ADAPTERS / "scripts/build.sh"), self.adapter, "--path", str(self.copy)]
        build = subprocess.run(command, cwd=self.work, capture_output=True, text=True, check=False)
        if build.returncode == 0:
            return self.work / build.stdout.strip()
        if mutation is None or not re.search(rf"{re.escape(mutation.file)}:\d+:\d+: ", build.stderr):
            raise Failure(f"the build failed for a reason other than the mutation:\n{build.stderr}")
        return None


def campaign(raftsim: list[str], node: Path, *options: str) -> tuple[int, list[dict[str, Any]]]:
    """Returns the exit status and the JSON records."""
    command = [*raftsim, "--node", str(node), "--format", "json", "--out", str(node.parent / "out"), *options]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    shutil.rmtree(node.parent / "out", ignore_errors=True)
    records = [json.loads(line) for line in run.stdout.splitlines()]
    if run.returncode not in (0, 1, 2, 3) or not records:
        raise Failure(f"raftsim exited with {run.returncode}:\n{run.stderr}")
    return run.returncode, records


def trial(raftsim: list[str], node: Path) -> Iterator[Counter[str]]:
    """Yields the number of runs of each signature so far, after each range of seeds."""
    counts: Counter[str] = Counter()
    for seeds in TRIAL_SEEDS:
        _, records = campaign(raftsim, node, "--seeds", seeds, "--keep-going", "--no-shrink")
        counts = counts + Counter(r["signature"] for r in records if r["type"] == "finding" and r["kind"] != "undecided")
        yield counts


def excess(mutant: Counter[str], unchanged: Counter[str]) -> str | None:
    """Describes the most frequent signature that a sign test finds more often in the mutant, on equally many seeds."""
    for signature, count in mutant.most_common():
        total = count + unchanged[signature]
        if sum(math.comb(total, k) for k in range(count, total + 1)) / 2**total < SIGNIFICANCE:
            return f"{signature} in {count} runs instead of {unchanged[signature]}"
    return None


def job(raftsim: list[str], node: Path, adapter: str) -> tuple[bool, str]:
    """Returns whether the job is red and gives a scenario, and what it reported."""
    status, records = campaign(raftsim, node, "--seeds", JOB_SEEDS, "--known", str(ADAPTERS / adapter / "known.txt"))
    for record in records:
        if record["type"] == "finding" and record.get("scenario") and status in (1, 3):
            return True, f"exit {status}, seed {record['seed']}, {record['signature']}"
    errors = sorted({record["kind"] for record in records if record["type"] == "error"})
    return False, f"exit {status}, no scenario of a new finding, errors: {', '.join(errors) or 'none'}"


def measure(raftsim: list[str], library: Library, seed: int, count: int) -> None:
    node = library.build(None)
    assert node is not None
    unchanged = list(trial(raftsim, node))
    real = red = others = 0
    for mutation in generate(library.sources, seed):
        if real == count:
            break
        if (node := library.build(mutation)) is None:
            continue
        if (reason := next(filter(None, map(excess, trial(raftsim, node), unchanged)), None)) is None:
            others += 1
            print(f"not shown to be real: {mutation}", flush=True)
            continue
        is_red, result = job(raftsim, node, library.adapter)
        real, red = real + 1, red + is_red
        print(f"{'red' if is_red else 'MISSED'}: {mutation}\n  without known findings: {reason}\n  the job: {result}", flush=True)
    print(f"{library.adapter}: the job found {red} of {real} real mutants; {others} others were not shown to be real")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("adapter", choices=LIBRARIES)
    parser.add_argument("--raftsim", default="build/raftsim", help="the program (default: %(default)s)")
    parser.add_argument("--seed", type=int, default=1, help="orders the mutants (default: %(default)s)")
    parser.add_argument("--count", type=int, default=5, help="the number of real mutants (default: %(default)s)")
    parser.add_argument("--jobs", type=int, default=1, help="the workers of each campaign (default: %(default)s)")
    arguments = parser.parse_args()
    if arguments.count < 1 or arguments.jobs < 1:
        parser.error("--count and --jobs must be at least 1")
    try:
        with tempfile.TemporaryDirectory() as work:
            raftsim = [arguments.raftsim, "run", "-j", str(arguments.jobs)]
            measure(raftsim, Library(arguments.adapter, Path(work)), arguments.seed, arguments.count)
    except (Failure, OSError) as error:
        print(f"mutate_library: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
