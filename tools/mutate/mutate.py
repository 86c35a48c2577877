#!/usr/bin/env python3
"""Shows whether the tests would notice a broken check. It works in an instrumented copy of the project, and changes no source.

Each value of a condition has a name, such as "check_vote.c check_vote: `term < last` is never true". A mutant makes that sentence
true. It is *noticed* if a test then fails, and otherwise it *survives*. Only the tests that reach the value run, the cheapest first.

The exit status is 1 if a mutant survives or the check fails, and 2 if the arguments are invalid or a test fails without a mutant.
"""

import argparse
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import NoReturn

from scratch import CHECKS, COPY, OUTCOMES

UNREACHED = Path(".ci/unreached")
# The check uses only these tests and the unit tests of the checks. What a campaign reaches changes with every change of the runs.
SCENARIO_TESTS = {"scenarios", "mutant_scenarios", "dialect_scenarios"}
OMITTED_SUITES = {"long", "full", "raft", "source"}  # `./dev test` omits the first two, and the others run no check.
SKIPPED = 77


@dataclass
class Test:
    name: str
    command: list[str]
    variables: dict[str, str]
    suites: set[str]
    targets: list[str]
    limit_seconds: float
    seconds: float = 0
    record: bytes = field(default=b"", repr=False)


def stop(reason: str) -> NoReturn:
    print(f"mutate: {reason}", file=sys.stderr)
    sys.exit(2)


class Copy:
    """The instrumented copy, with a configured build."""

    def __init__(self, root: Path, jobs: int) -> None:
        self.root, self.build, self.jobs = root, root / "build", jobs
        self.outcomes: dict[str, dict[str, int]] = json.loads((root / OUTCOMES).read_text())
        self.offsets = {name: offset for group in self.outcomes.values() for name, offset in group.items()}

    def compile(self, *targets: str) -> None:
        result = subprocess.run(["ninja", "--quiet", "-C", self.build, f"-j{self.jobs}", *targets], stdout=subprocess.PIPE, text=True)
        if result.returncode != 0:
            stop(f"cannot build {self.build}:\n{result.stdout}")

    def all_tests(self) -> list[Test]:
        self.compile("build.ninja")
        files = {target["id"]: target["filename"] for target in json.loads((self.build / "meson-info/intro-targets.json").read_text())}
        return [Test(test["name"], test["cmd"], test["env"], {suite.partition(":")[2] for suite in test["suite"]},
                     [os.path.relpath(file, self.build) for target in test["depends"] for file in files[target]], test["timeout"])
                for test in json.loads((self.build / "meson-info/intro-tests.json").read_text())]

    def select_tests(self, names: list[str]) -> list[Test]:
        tests = self.all_tests()
        quick = [test for test in tests if OMITTED_SUITES.isdisjoint(test.suites)]
        units = {path.name for directory in CHECKS for path in (self.root / directory).rglob("test_*.c")}
        groups = {"quick": quick, "fixed": [test for test in quick if test.name in SCENARIO_TESTS or units.intersection(test.command)]}
        selected: list[Test] = []
        for name in names:
            named = groups.get(name) or [test for test in tests if test.name == name] or stop(f"there is no test '{name}'")
            selected += [test for test in named if test not in selected]
        return selected

    def run(self, test: Test, limit_seconds: float, **variables: str) -> tuple[int, str]:
        """Returns the exit status and the output."""
        with tempfile.TemporaryFile() as output:
            process = subprocess.Popen(test.command, cwd=self.build, env=os.environ | test.variables | variables,
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
            try:
                process.wait(limit_seconds)
            except subprocess.TimeoutExpired:
                os.killpg(process.pid, signal.SIGKILL)
            status = process.wait()
            output.seek(0)
            return status, output.read().decode(errors="replace")

    def record(self, test: Test) -> None:
        with tempfile.NamedTemporaryFile() as record:
            record.truncate(max(self.offsets.values()) + 1)
            start = time.monotonic()
            status, output = self.run(test, test.limit_seconds, MUTATE_RECORD=record.name)
            test.seconds, test.record = time.monotonic() - start, record.read()
        if status != 0:
            stop(f"the test {test.name} {'is skipped' if status == SKIPPED else 'fails'} without a mutant:\n{output}")

    def recorded_tests(self, names: list[str]) -> list[Test]:
        """Builds and runs the tests, and returns them with their records, the cheapest first."""
        tests = self.select_tests(names)
        self.compile(*sorted({target for test in tests for target in test.targets}))
        with ThreadPoolExecutor(self.jobs) as pool:
            list(pool.map(self.record, tests))
        return sorted(tests, key=lambda test: test.seconds)


# ---- mutants ----


def first_failure(copy: Copy, tests: list[Test], offset: int) -> Test | None:
    for test in tests:
        # A mutant may turn a loop into an endless one. The limit is generous, because a busy machine must not notice a mutant.
        if test.record[offset] and copy.run(test, 30 + 10 * test.seconds, MUTATE_SUPPRESSED=str(offset))[0] != 0:
            return test
    return None


def try_mutants(copy: Copy, patterns: list[str], test_names: list[str]) -> int:
    for pattern in patterns:
        if not any(pattern in name for name in copy.outcomes["conditions"]):
            stop(f"no condition's name contains '{pattern}'")
    mutants = [name for name in copy.outcomes["conditions"] if any(pattern in name for pattern in patterns)]
    tests = copy.recorded_tests(test_names)
    noticed = 0
    with ThreadPoolExecutor(copy.jobs) as pool:
        for name, failure in zip(mutants, pool.map(lambda name: first_failure(copy, tests, copy.offsets[name]), mutants)):
            count = sum(test.record[copy.offsets[name]] for test in tests)
            print(f"noticed by {failure.name}" if failure else f"survives {count} of {len(tests)} tests", name, sep=": ", flush=True)
            noticed += failure is not None
    print(f"{noticed} of {len(mutants)} mutants noticed")
    return int(noticed < len(mutants))


# ---- outcomes that no test reaches ----


def find_unreached(copy: Copy, test_names: list[str]) -> set[str]:
    tests = copy.recorded_tests(test_names)
    unreached = {name for name, offset in copy.offsets.items() if not any(test.record[offset] for test in tests)}
    shares = []
    for group, names in copy.outcomes.items():
        subjects, incomplete = ({name.rpartition(" is never ")[0] for name in part} for part in (names, unreached.intersection(names)))
        complete = len(subjects) - len(incomplete)
        shares.append(f"{complete} of {len(subjects)} {group} ({100 * complete / len(subjects):.1f} %)")
    print(f"{len(tests)} tests reach every outcome of {', '.join(shares)}", file=sys.stderr)
    return unreached


def check(unreached: set[str], prunes: bool) -> int:
    lines = UNREACHED.read_text().splitlines()
    listed = {line for line in lines if not line.startswith("#")}
    for name in sorted(listed - unreached):
        print(f"{'removed' if prunes else 'can be removed'} from {UNREACHED}: {name}")
    if prunes:
        UNREACHED.write_text("".join(f"{line}\n" for line in lines if line not in listed - unreached))
    for name in sorted(unreached - listed):
        print(f"needs a test: {name}")
    return int(not unreached <= listed)


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev mutate", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    mode = parser.add_mutually_exclusive_group(required=True)
    mode.add_argument("patterns", nargs="*", default=[], metavar="TEXT", help="try the mutants whose names contain any of these texts")
    mode.add_argument("--unreached", action="store_true", help="list the values, messages and exemptions that no test reaches")
    mode.add_argument("--check", action="store_true", help=f"fail if the fixed tests miss anything that {UNREACHED} does not list")
    mode.add_argument("--prune", action="store_true", help="do the same, and remove the entries that they now reach")
    parser.add_argument("--tests", nargs="+", default=[], metavar="NAME",
                        help="use these tests; 'quick' (the default) means those of ./dev test, and 'fixed' those of them that are "
                        "unit tests of the checks or replay scenarios")
    parser.add_argument("-j", "--jobs", type=int, default=len(os.sched_getaffinity(0)), metavar="N", help="run N commands at a time")
    arguments = parser.parse_args()
    if arguments.jobs < 1:
        parser.error("--jobs must be at least 1")
    if arguments.tests and (arguments.check or arguments.prune):
        parser.error(f"{UNREACHED} is about the fixed tests, so --tests cannot select others")
    copy = Copy(COPY.resolve(), arguments.jobs)
    if arguments.patterns:
        return try_mutants(copy, arguments.patterns, arguments.tests or ["quick"])
    if arguments.unreached:
        sys.stdout.writelines(f"{name}\n" for name in sorted(find_unreached(copy, arguments.tests or ["quick"])))
        return 0
    return check(find_unreached(copy, ["fixed"]), arguments.prune)


if __name__ == "__main__":
    sys.exit(main())
