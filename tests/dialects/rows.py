"""The correct core passes in each dialect, and in seeded combinations of them."""
import argparse
import json
import random
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from program import LEVEL_MAX, ROOT, Dialect, Program
from selection import shuffled


@dataclass
class Row:
    names: str  # With "+" between them.
    level: int
    first_seed: int


def combine(dialects: dict[str, Dialect], source: random.Random) -> str:
    chosen: list[str] = []
    for name in source.sample(list(dialects), source.randint(2, 8)):
        if not set(dialects[name].conflicts) & set(chosen):
            chosen.append(name)
    return "+".join(chosen)


def plan_rows(dialects: dict[str, Dialect], options: argparse.Namespace) -> list[Row]:
    """A single dialect has the highest level, which has the most rules. Half of the combinations have a lower one."""
    first = (options.seed - 1) * (options.combinations + 1) * options.seeds + 1
    rows = [Row(names, LEVEL_MAX, first) for names in options.dialects or dialects]
    source = random.Random(options.seed)
    for number in range(1, 1 + (0 if options.dialects else options.combinations)):
        names = combine(dialects, source)
        level = source.choice([0, 1, 2, LEVEL_MAX, LEVEL_MAX, LEVEL_MAX])
        level = max(level, *(dialects[name].level_min for name in names.split("+")))
        rows.append(Row(names, level, first + number * options.seeds))
    return rows


def check_row(program: Program, row: Row, options: argparse.Namespace) -> list[str]:
    """Returns a report for each command that has failed."""
    node = [f"hosted:raft+{row.names}", "--level", str(row.level)]
    out = options.out.resolve()
    commands = {
        "check-node": ["check-node", *node, "--out", str(out)],
        "known-bugs": ["check-node", "--known-bugs", *node],
        "scenarios": ["replay", str(ROOT / "scenarios"), "--node", *node],
        "seeds": ["run", "--node", *node, "--seeds", f"{row.first_seed}..{row.first_seed + options.seeds - 1}", "--out", str(out)],
    }
    reports = []
    for part in options.parts:
        result = program.simulate(*commands[part])
        if result.returncode != 0:
            command = " ".join(commands[part])
            reports.append(f"  raftsim {command}: exit {result.returncode}{describe_failures(result.stdout)}{result.stderr.rstrip()}")
    return reports


def describe_failures(output: str) -> str:
    records = [json.loads(line) for line in output.splitlines() if line.startswith("{")]
    failures = [r for r in records if r["type"] == "finding" or r.get("answer") == "failed" or "again" in r and "outcome" in r]
    keys = ("seed", "file", "shows", "signature", "text", "reason")
    lines = [" ".join(str(r[key]) for key in keys if r.get(key))[:300] for r in failures[:3]]
    lines += [f"scenario: {r['scenario']}" for r in failures if r["type"] == "finding" and r.get("scenario")]
    return "".join(f"\n    {line}" for line in lines)


def run_rows(program: Program, dialects: dict[str, Dialect], options: argparse.Namespace) -> bool:
    rows = shuffled(plan_rows(dialects, options), options)[: options.sample]
    failed = 0
    with ThreadPoolExecutor(options.jobs) as pool:
        for row, reports in zip(rows, pool.map(lambda row: check_row(program, row, options), rows)):
            print("\n".join([f"{'FAILED' if reports else 'passed'} level {row.level} {row.names}", *reports]), flush=True)
            failed += bool(reports)
    print(f"{len(rows)} rows: {len(rows) - failed} passed, {failed} failed")
    return bool(rows) and failed == 0
