#!/usr/bin/env python3
"""Tests the rules against the dialects (docs/contributing/dialects.md).

rows     The correct core passes in each dialect, and in seeded combinations of them.
columns  Each mutant is still found in each dialect, unless there is a stated reason why it cannot be.
"""
import argparse
import contextlib
import json
import os
import random
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Optional, TypeVar

ROOT = Path(__file__).resolve().parents[2]
LEVEL_MAX = 3
FINDING_CODES = (1, 3)  # A violation, or a stall.

# The baseline of a mutant is the mean number of seeds between its first findings without a dialect.
BASELINE_FINDINGS = 5
# A dialect that finds a mutant as often as the baseline misses it in 40 times as many seeds with a probability of
# (1 + 40 / 5) ** -5, or 2 in 100,000. Only a cell without a finding uses up its budget.
BUDGET_FACTOR = 40
BUDGET_MIN = 2000
# A cell that has a reason to find nothing gets a smaller budget.
EXCUSED_FACTOR = 3
# Most dialects change a run so little that a seed of the baseline finds the mutant again. If it needs more seeds than this, trying
# those first is faster than a campaign.
RARE_SEEDS = 40

T = TypeVar("T")
Record = dict[str, Any]


@dataclass
class Dialect:
    name: str
    includes: list[str]
    conflicts: list[str]
    lacks: list[str]
    repairs: list[str]
    level_min: int


@dataclass
class Mutant:
    id: str
    profile: str
    needs: list[str]


@dataclass
class Baseline:
    seeds: int  # For each finding.
    signature: str  # The most frequent one.
    finding_seeds: list[int]


@dataclass
class Row:
    names: str  # With "+" between them.
    level: int
    first_seed: int


class Program:
    def __init__(self, path: str) -> None:
        self.path = str(Path(path).resolve())

    def run(self, *arguments: str) -> "subprocess.CompletedProcess[str]":
        with tempfile.TemporaryDirectory() as directory:
            return subprocess.run([self.path, *arguments], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def search(self, node: str, profile: str, first: int, last: int) -> tuple[Optional[Record], Record]:
        """Returns the first finding, and the summary with the warnings about exemptions."""
        result = self.run("run", "--node", node, "--profile", profile, "--seeds", f"{first}..{last}", "--no-shrink", "--format", "json")
        records = [json.loads(line) for line in result.stdout.splitlines()]
        summary = next((r for r in records if r["type"] == "summary"), None)
        if summary is None or result.returncode not in (0, *FINDING_CODES):
            sys.exit(f"{node}: exit {result.returncode}: {result.stderr}")
        finding = next((r for r in records if r["type"] == "finding" and r["kind"] != "undecided"), None)
        warnings = [r["text"] for r in records if r["type"] == "warning" and r["kind"] == "exemption"]
        return finding, {**summary, "exempted": " ".join(warnings)}

    def dialects(self) -> dict[str, Dialect]:
        fields: dict[str, dict[str, list[str]]] = {}
        for line in self.run("list", "dialects").stdout.splitlines():
            if line.startswith(" "):
                key, value = line.strip().split(": ", 1)
                fields[next(reversed(fields))][key] = value.split()
            else:
                fields[line] = {"includes": [], "conflicts": [], "lacks": [], "repairs": [], "level": ["0"]}
        return {name: Dialect(name, f["includes"], f["conflicts"], f["lacks"], f["repairs"], int(f["level"][0]))
                for name, f in fields.items()}


def read_mutants() -> dict[str, Mutant]:
    """Reads the heads of the patches that apply to host.h."""
    mutants = {}
    for path in sorted((ROOT / "fuzz/mutants").glob("*.patch")):
        lines = path.read_text().split("\n--- ")[0].splitlines()
        head = dict(line.split(": ", 1) for line in lines if ": " in line)
        if "node.h-only" not in head:
            mutants[head["id"]] = Mutant(head["id"], head.get("profile", "mixed").split()[0], head.get("needs", "").split())
    return mutants


def select(items: list[T], options: argparse.Namespace) -> list[T]:
    index, count = options.shard
    items = items[index - 1 :: count]
    return random.Random(options.seed).sample(items, min(options.sample, len(items))) if options.sample else items


# ---- rows ----


def combine(dialects: dict[str, Dialect], source: random.Random) -> str:
    chosen: list[str] = []
    for name in source.sample(list(dialects), source.randint(2, 8)):
        if not set(dialects[name].conflicts) & set(chosen):
            chosen.append(name)
    return "+".join(chosen)


def plan_rows(dialects: dict[str, Dialect], options: argparse.Namespace) -> list[Row]:
    """A single dialect has the highest level, which has the most rules. Half of the combinations have a lower one."""
    rows = [Row(names, LEVEL_MAX, 1) for names in options.dialects or dialects]
    source = random.Random(options.seed)
    for number in range(1, 1 + (0 if options.dialects else options.combinations)):
        names = combine(dialects, source)
        level = source.choice([0, 1, 2, LEVEL_MAX, LEVEL_MAX, LEVEL_MAX])
        level = max(level, *(dialects[name].level_min for name in names.split("+")))
        rows.append(Row(names, level, number * options.seeds + 1))
    return rows


def check_row(program: Program, row: Row, options: argparse.Namespace) -> list[str]:
    """Returns a report for each command that has failed."""
    node = [f"hosted:raft+{row.names}", "--level", str(row.level), "--format", "json"]
    commands = {
        "check-node": ["check-node", *node],
        "known-bugs": ["check-node", "--known-bugs", *node],
        "scenarios": ["replay", str(ROOT / "scenarios"), "--node", *node],
        "seeds": ["run", "--node", *node, "--seeds", f"{row.first_seed}..{row.first_seed + options.seeds - 1}", "--no-shrink"],
    }
    reports = []
    for part in options.parts:
        result = program.run(*commands[part])
        if result.returncode != 0:
            command = " ".join(commands[part]).replace(" --format json", "")
            reports.append(f"  raftsim {command}: exit {result.returncode}{describe_failures(result.stdout)}{result.stderr.rstrip()}")
    return reports


def describe_failures(output: str) -> str:
    records = [json.loads(line) for line in output.splitlines() if line.startswith("{")]
    failures = [r for r in records if r["type"] == "finding" or r.get("answer") == "failed" or "again" in r and "outcome" in r]
    keys = ("seed", "file", "shows", "signature", "text", "reason")
    return "".join("\n    " + " ".join(str(r[key]) for key in keys if r.get(key))[:300] for r in failures[:3])


def run_rows(program: Program, dialects: dict[str, Dialect], options: argparse.Namespace) -> bool:
    rows = select(plan_rows(dialects, options), options)
    failed = 0
    with ThreadPoolExecutor(options.jobs) as pool:
        for row, reports in zip(rows, pool.map(lambda row: check_row(program, row, options), rows)):
            print("\n".join([f"{'FAILED' if reports else 'passed'} level {row.level} {row.names}", *reports]), flush=True)
            failed += bool(reports)
    print(f"{len(rows)} rows: {len(rows) - failed} passed, {failed} failed")
    return bool(rows) and failed == 0


# ---- columns ----


def signature_of(finding: Record) -> str:
    return str(finding.get("signature") or finding["kind"])


def measure(program: Program, mutant: Mutant, limit: int) -> Optional[Baseline]:
    """Returns None if that many seeds find nothing without a dialect."""
    findings: list[Record] = []
    seed = 0
    while len(findings) < BASELINE_FINDINGS and seed < limit:
        finding, _ = program.search(f"hosted:{mutant.id}", mutant.profile, seed + 1, limit)
        seed = finding["seed"] if finding else limit
        findings += [finding] if finding else []
    if not findings:
        return None
    signature = Counter(map(signature_of, findings)).most_common(1)[0][0]
    return Baseline(-(-seed // len(findings)), signature, [finding["seed"] for finding in findings])


def find_excuse(mutant: Mutant, baseline: Baseline, dialects: list[Dialect], summary: Record) -> Optional[tuple[str, str]]:
    if baseline.signature in summary["signatures_off"] or baseline.signature.split("/")[0] in summary["checks_off"]:
        return "off", baseline.signature
    if baseline.signature in summary["exempted"]:
        return "off", baseline.signature
    for dialect in dialects:
        if mutant.id in dialect.repairs:
            return "repaired", dialect.name
        if lacking := [need for need in mutant.needs if need in dialect.lacks]:
            return "lacks", lacking[0]
    return None


def check_cell(program: Program, mutant: Mutant, baseline: Baseline, names: str, dialects: dict[str, Dialect],
               budget_max: int) -> tuple[str, str]:
    """Returns the outcome, and its detail."""
    node = f"hosted:{mutant.id}+{names}"
    budget = min(max(BUDGET_FACTOR * baseline.seeds, BUDGET_MIN), budget_max)
    for seed in baseline.finding_seeds if baseline.seeds > RARE_SEEDS else []:
        finding, _ = program.search(node, mutant.profile, seed, seed)
        if finding is not None:
            return "found", signature_of(finding)
    short = min(EXCUSED_FACTOR * baseline.seeds, budget - 1)
    finding, summary = program.search(node, mutant.profile, 1, short)
    if finding is None:
        used = [dialects[other] for name in names.split("+") for other in [name, *dialects[name].includes]]
        if excuse := find_excuse(mutant, baseline, used, summary):
            return excuse
        finding, summary = program.search(node, mutant.profile, short + 1, budget)
    if finding is not None:
        return "found", signature_of(finding)
    if excuse := find_excuse(mutant, baseline, [], summary):
        return excuse
    return "lost", f"{baseline.signature}, once in {baseline.seeds} seeds; none in {budget} of --profile {mutant.profile}"


def print_table(cells: dict[tuple[str, str], tuple[str, str]]) -> None:
    outcomes = ("found", "off", "lacks", "repaired", "lost")
    print(f"{'dialect':26}" + "".join(f"{outcome:>9}" for outcome in outcomes))
    for names in dict.fromkeys(names for names, _ in cells):
        own = {mutant: cell for (other, mutant), cell in cells.items() if other == names}
        counts = Counter(outcome for outcome, _ in own.values())
        print(f"{names:26}" + "".join(f"{counts[outcome]:9}" for outcome in outcomes))
        for outcome, detail in sorted({cell for cell in own.values() if cell[0] != "found"}):
            print(f"    {outcome} ({detail}): " + " ".join(mutant for mutant in own if own[mutant] == (outcome, detail)))


def run_columns(program: Program, dialects: dict[str, Dialect], options: argparse.Namespace) -> bool:
    table = read_mutants()
    mutants = select([table[id] for id in options.mutants or table], options)
    names = options.dialects or list(dialects)
    if options.sample:
        names = random.Random(options.seed).sample(names, min(options.sample, len(names)))
    with ThreadPoolExecutor(options.jobs) as pool:
        measured = list(zip(mutants, pool.map(lambda mutant: measure(program, mutant, options.baseline_seeds), mutants)))
        futures = {(name, mutant.id): pool.submit(check_cell, program, mutant, baseline, name, dialects, options.budget_max)
                   for name in names for mutant, baseline in measured if baseline is not None}
        cells = {key: future.result() for key, future in futures.items()}
    print_table(cells)
    if unfound := [mutant.id for mutant, baseline in measured if baseline is None]:
        print(f"skipped, because {options.baseline_seeds} seeds do not find them without a dialect: {' '.join(unfound)}")
    lost = sum(outcome == "lost" for outcome, _ in cells.values())
    print(f"{len(mutants) - len(unfound)} mutants in {len(names)} dialects: {lost} lost")
    return bool(cells) and lost == 0


# ---- the command line ----


def parse_options() -> argparse.Namespace:
    def words(text: str) -> list[str]:
        return text.split(",")

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("raftsim")
    parser.add_argument("mode", choices=["rows", "columns"])
    parser.add_argument("-j", "--jobs", type=int, default=1, help="run this many processes (default 1)")
    parser.add_argument("--dialects", type=words, metavar="A,B+C", help="test only these dialects and combinations")
    parser.add_argument("--shard", type=lambda text: [int(n) for n in text.split("/")], default=[1, 1], metavar="I/N",
                        help="test every Nth row or mutant, from the Ith")
    parser.add_argument("--sample", type=int, metavar="N", help="draw N rows, or N mutants and N dialects")
    parser.add_argument("--seed", type=int, default=1, help="draw the combinations and the sample from this seed (default 1)")
    rows = parser.add_argument_group("rows")
    rows.add_argument("--combinations", type=int, default=200, metavar="N", help="add N combinations (default 200)")
    rows.add_argument("--seeds", type=int, default=2000, metavar="N", help="run N seeds for each row (default 2000)")
    rows.add_argument("--parts", type=words, default="check-node,known-bugs,scenarios,seeds", help="run only these (default %(default)s)")
    columns = parser.add_argument_group("columns")
    columns.add_argument("--mutants", type=words, metavar="A,B", help="test only these mutants")
    columns.add_argument("--baseline-seeds", type=int, default=5000, metavar="N",
                         help="skip a mutant that N seeds do not find without a dialect (default 5000)")
    columns.add_argument("--budget-max", type=int, default=50000, metavar="N", help="run at most N seeds for a cell (default 50000)")
    options = parser.parse_args()
    for id in set(options.mutants or []) - set(read_mutants()):
        parser.error(f"{id} is no mutant of host.h")
    return options


def apply_nice_value_to_session() -> None:
    """Meson starts each test in its own session. If Linux schedules sessions as groups ("autogroup" in sched(7)), `nice` has
    no effect until the group has the value, too."""
    if os.getsid(0) == os.getpid() and os.nice(0) > 0:
        with contextlib.suppress(OSError):
            Path("/proc/self/autogroup").write_text(str(os.nice(0)))


def main() -> int:
    options = parse_options()
    apply_nice_value_to_session()
    program = Program(options.raftsim)
    run = run_rows if options.mode == "rows" else run_columns
    return 0 if run(program, program.dialects(), options) else 1


if __name__ == "__main__":
    sys.exit(main())
