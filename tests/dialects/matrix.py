#!/usr/bin/env python3
"""Tests the rules against the dialects (docs/contributing/dialects.md).

rows     The correct core passes in each dialect, and in seeded combinations of them.
columns  Each mutant is still found in each dialect, unless there is a stated reason why it cannot be.
levels   A mutant that one level finds is found at every higher level, whatever the node declares and reports.

With --time, it is a search: it draws one sample after the other, each with new seeds.
"""
import argparse
import shlex
import sys
import time
from pathlib import Path

from columns import run_columns
from levels import run_levels
from program import Program, read_mutants
from rows import run_rows
from selection import seed_of_commit

MODES = {"rows": run_rows, "columns": run_columns, "levels": run_levels}
WHOLE_MATRIX_SEED = 1


def parse_options() -> argparse.Namespace:
    def words(text: str) -> list[str]:
        return text.split(",")

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("raftsim")
    parser.add_argument("mode", choices=list(MODES))
    parser.add_argument("-j", "--jobs", type=int, default=1, help="run this many processes (default 1)")
    parser.add_argument("--dialects", type=words, metavar="A,B+C", help="test only these dialects and combinations")
    parser.add_argument("--sample", type=int, metavar="N", help="draw N rows, or N mutants and N dialects")
    parser.add_argument("--time", type=float, default=0, metavar="SECONDS", help="draw further samples until this time has passed")
    parser.add_argument("--seed", type=int, help="draw the combinations, the sample and the seeds of its rows from this seed "
                        "(default: 1, or with --sample a seed from the commit)")
    rows = parser.add_argument_group("rows")
    rows.add_argument("--combinations", type=int, default=200, metavar="N", help="add N combinations (default 200)")
    rows.add_argument("--seeds", type=int, default=2000, metavar="N", help="run N seeds for each row (default 2000)")
    rows.add_argument("--out", type=Path, default="raftsim-out", metavar="DIR", help="save the scenario of each finding here")
    rows.add_argument("--parts", type=words, default="check-node,known-bugs,scenarios,seeds", help="run only these (default %(default)s)")
    columns = parser.add_argument_group("columns and levels")
    columns.add_argument("--mutants", type=words, metavar="A,B", help="test only these mutants")
    columns.add_argument("--baseline-seeds", type=int, default=5000, metavar="N",
                         help="columns: skip a mutant that N seeds do not find without a dialect (default 5000)")
    columns.add_argument("--budget-max", type=int, default=50000, metavar="N", help="run at most N seeds for a cell (default 50000)")
    options = parser.parse_args()
    for id in set(options.mutants or []) - set(read_mutants()):
        parser.error(f"{id} is no mutant of host.h")
    if options.time and not options.sample:
        parser.error("--time needs --sample")
    return options


def main() -> int:
    options = parse_options()
    program = Program(options.raftsim)
    if options.seed is None:
        options.seed = seed_of_commit(program) if options.sample else WHOLE_MATRIX_SEED
    dialects, deadline, has_passed = program.dialects(), time.monotonic() + options.time, True
    while True:
        if options.sample:
            command = [program.path if word == options.raftsim else word for word in sys.argv]
            print(f"seed {options.seed}; to repeat this sample: {shlex.join(command)} --time 0 --seed {options.seed}", flush=True)
        has_passed &= MODES[options.mode](program, dialects, options)
        if time.monotonic() >= deadline:
            return 0 if has_passed else 1
        options.seed += 1


if __name__ == "__main__":
    sys.exit(main())
