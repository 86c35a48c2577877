#!/usr/bin/env python3
"""Compares a campaign with the fuzzer on the rare bugs of fuzz/rare, in CPU time.

A bug is a patch of the C template's node.c or of the core in raft/, or a sed script for the file of etcd's raft that its line `file:`
names. Its line `signature:` has a regular expression for the start of its findings. Each trial starts from other seeds, or from an empty
corpus, and continues past other findings. The exit status is 0 even for misses, and 1 if a build fails or raftsim stops early.

With --earlier, it instead compares the campaign's findings per CPU minute with those of an earlier commit, and exits with 3 if any have
become significantly rarer. A bug may then also be hosted:ID, or an adapter, each of whose signatures is compared. Each commit builds its
own nodes. Build both programs with the same options. This takes about an hour:

    git worktree add ../earlier COMMIT && (cd ../earlier && ./dev build)
    tools/benchmarks/benchmark_fuzzer.py --earlier ../earlier --trials 20 --seconds 2
"""

import argparse
import json
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from benchmark_lib import Failure, adopt_orphans, tree_seconds
from finding_rates import EXCLUDED_LOSS, Comparison, Sample, judge
from mutate_library import ADAPTERS, Library

ROOT = Path(__file__).resolve().parents[2]
POLL_SECONDS = 0.1
SEEDS_PER_TRIAL = 1_000_000
COUNTERS = "-fsanitize-coverage=inline-8bit-counters,pc-table"
RARE_BUGS = sorted(map(str, ROOT.glob("fuzz/rare/*")))
CHEAPEST_ADAPTERS = ["libraft", "raft-rs", "etcd-raft"]
# The trials of a bug end early once both builds together have this many findings. That total does not favour either build.
ENOUGH_FINDINGS = 300
TRIALS_MIN = 4

# ---- nodes ----


def call(command: list[str], directory: Path) -> str:
    result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise Failure(f"{' '.join(command)} exits with {result.returncode}: {result.stdout}{result.stderr}")
    return result.stdout


def build(bug: Path, directory: Path, compiler: str, flags: list[str], root: Path = ROOT) -> Path:
    """Builds the node with the bug in a new directory, and returns the path of its library."""
    shutil.copytree(root / "raft", directory / "raft")
    shutil.copy(root / "sdk/c/template/node.c", directory)
    call(["patch", "--strip=1", "--fuzz=0", f"--input={bug}"], directory)
    sources = ["node.c"]
    if "\n+++ b/raft/" in bug.read_text(encoding="utf-8"):
        core = [path for path in sorted(directory.glob("raft/*.c")) if path.name != "example.c"]
        sources = [*map(str, core), "raft/host/core.c", "-DCORE_OPTIONS=0"]
    includes = ["-Iraft", f"-I{root}/include", f"-I{root}/sdk/c/include"]
    call([compiler, *flags, "-shared", "-fPIC", "-fvisibility=hidden", *includes, *sources, "-o", "node.so"], directory)
    return directory / "node.so"


def header(bug: Path, name: str) -> str:
    line = re.search(f"^(?:# )?{name}: (.+)", bug.read_text(encoding="utf-8"), re.MULTILINE)
    if not line:
        raise Failure(f"{bug} has no line '{name}:'")
    return line[1]


def build_library(arguments: list[str], directory: Path, root: Path = ROOT) -> Path:
    return directory / call([str(root / "adapters/scripts/build.sh"), *arguments], directory).strip()


def patch_etcd(bug: Path, directory: Path) -> list[str]:
    """Copies etcd's raft with the bug, and returns the arguments that build its adapter."""
    library = Library("etcd-raft", directory)
    file = library.copy / header(bug, "file")
    original = file.read_bytes()
    call(["sed", "--in-place", f"--file={bug}", str(file)], directory)
    if file.read_bytes() == original:
        raise Failure(f"{bug} does not change {file.name}")
    return ["etcd-raft", "--path", str(library.copy)]


def seed_ranges(trials: int) -> Iterator[str]:
    for first in range(SEEDS_PER_TRIAL, (trials + 1) * SEEDS_PER_TRIAL, SEEDS_PER_TRIAL):
        yield f"{first}..{first + SEEDS_PER_TRIAL - 1}"


def all_checks(program: str | Path) -> list[str]:
    """Returns options that name every check, so that no time goes into the search for the harm of an early warning."""
    return ["--check", ",".join(re.findall(r"(?m)^\S+", call([str(program), "list", "checks"], Path.cwd())))]


# ---- the campaign and the fuzzer ----


def trial(command: list[str], signature: str, budget: float) -> tuple[bool, float]:
    """Returns whether the bug was found, and the time. That includes the start, and the replay that precedes a report."""
    with tempfile.TemporaryDirectory() as directory:
        log = Path(directory, "log")
        options = ["--nodes", "3..5", "--keep-going", "--no-shrink", "-j", "1", "--time", "1h", "--out", directory]
        before = tree_seconds(os.getpid())
        with log.open("wb") as output, subprocess.Popen(command + options, stdout=output, stderr=output) as process:
            try:
                while (seconds := tree_seconds(os.getpid()) - before) < budget:
                    text = log.read_text(encoding="utf-8", errors="replace")
                    if re.search(f"^  explain: .* explain '?(?:{signature})", text, re.MULTILINE):
                        return True, seconds
                    if process.poll() is not None:
                        raise Failure(f"{' '.join(command)} exits with {process.returncode}: {text[-500:]}")
                    time.sleep(POLL_SECONDS)
                return False, seconds
            finally:
                process.send_signal(signal.SIGINT)


def cell(trials: list[tuple[bool, float]]) -> str:
    """The time of the misses counts too, so the quotient estimates the mean time to a finding."""
    found, seconds = sum(is_found for is_found, _ in trials), sum(used for _, used in trials)
    return f"{seconds / found:.1f} s, {found} of {len(trials)}" if found else f"over {seconds:.0f} s, 0 of {len(trials)}"


def compare(bug: Path, arguments: argparse.Namespace) -> str:
    signature = header(bug, "signature")
    with tempfile.TemporaryDirectory() as directory:
        options = all_checks(arguments.raftsim)
        if bug.suffix == ".sed":
            etcd = patch_etcd(bug, Path(directory))
            plain, counted = build_library(etcd, Path(directory)), build_library([*etcd, "--fuzz"], Path(directory))
            options += ["--known", str(ADAPTERS / "etcd-raft/known.txt")]
        else:
            plain = build(bug, Path(directory, "plain"), arguments.compiler, ["-O2"])
            counted = build(bug, Path(directory, "counted"), arguments.compiler, ["-O2", COUNTERS])
        run, fuzz = [arguments.raftsim, "run", "--node", str(plain), *options], [arguments.fuzzer, "fuzz", "--node", str(counted), *options]
        campaigns, fuzzers = [], []
        for seeds in seed_ranges(arguments.trials):
            campaigns.append(trial([*run, "--seeds", seeds], signature, arguments.seconds))
            fuzzers.append(trial(fuzz, signature, arguments.seconds))
    return f"| {bug.stem} | {cell(campaigns)} | {cell(fuzzers)} |"


# ---- two commits ----


class Campaign:
    """The trials of one commit on one node."""

    def __init__(self, program: str | Path, node: str) -> None:
        self.command = [str(program), "run", "--node", node, "--keep-going", "--no-shrink", "-j", "1", "--format", "json",
                        *all_checks(program)]
        self.signatures: list[Counter[str]] = []
        self.seconds: list[float] = []

    def add_trial(self, seeds: str, budget: float) -> None:
        with tempfile.TemporaryDirectory() as directory:
            command = [*self.command, "--seeds", seeds, "--time", f"{math.ceil(budget)}s", "--out", directory]
            before = spent_seconds()
            result = subprocess.run(command, capture_output=True, text=True, errors="replace", check=False)
            self.seconds.append(spent_seconds() - before)
        records = [json.loads(line) for line in result.stdout.split("\n") if line.startswith('{"type":')]
        if result.returncode not in (0, 1, 3) or not any(record["type"] == "summary" for record in records):
            raise Failure(f"{' '.join(command)} exits with {result.returncode}: {result.stdout[-500:]}{result.stderr[-500:]}")
        self.signatures.append(Counter(f"{record['signature']}@{record.get('variant') or ''}" for record in records
                                       if record["type"] == "finding" and record["kind"] != "undecided"))

    def sample(self, pattern: str) -> Sample:
        return Sample([sum(count for name, count in found.items() if re.match(pattern, name)) for found in self.signatures], self.seconds)


def spent_seconds() -> float:
    """Returns the CPU time of all processes that this one has started."""
    times = os.times()
    return times.children_user + times.children_system + tree_seconds(os.getpid())


def hosted_mutants(program: str | Path) -> list[str]:
    return re.findall(r"(?m)^hosted:[A-Z]+\d+(?= )", call([str(program), "list", "nodes"], Path.cwd()))


def prepare(bug: str, root: Path, directory: Path, compiler: str) -> tuple[str, str]:
    """Builds the node from the sources in `root`. Returns it, and the pattern of the bug's findings, which is empty for an adapter."""
    if bug.startswith("hosted:"):
        return bug, "(?!aborted/)"  # A mutant's own assertions do not count.
    if Path(bug).suffix not in (".patch", ".sed"):
        return str(build_library([bug], directory, root)), ""
    path = Path(bug).resolve()
    if path.parent == ROOT / "fuzz/rare" and (root / "fuzz/rare" / path.name).exists():
        path = root / "fuzz/rare" / path.name
    if path.suffix == ".sed":
        return str(build_library(patch_etcd(path, directory), directory, root)), header(path, "signature")
    return str(build(path, directory, compiler, ["-O2"], root)), header(path, "signature")


def measure(bug: str, arguments: argparse.Namespace) -> list[Comparison]:
    """The builds take turns, so that other load on the machine affects both alike."""
    with tempfile.TemporaryDirectory() as earlier_directory, tempfile.TemporaryDirectory() as directory:
        earlier_node, earlier_pattern = prepare(bug, arguments.earlier, Path(earlier_directory), arguments.compiler)
        node, pattern = prepare(bug, ROOT, Path(directory), arguments.compiler)
        earlier, now = Campaign(arguments.earlier / "build/raftsim", earlier_node), Campaign(arguments.raftsim, node)
        for number, seeds in enumerate(seed_ranges(arguments.trials), 1):
            earlier.add_trial(seeds, arguments.seconds)
            now.add_trial(seeds, arguments.seconds)
            total = sum(earlier.sample(earlier_pattern).counts + now.sample(pattern).counts)
            if pattern and number >= TRIALS_MIN and total >= ENOUGH_FINDINGS:
                break
    if pattern:
        return [Comparison(Path(bug).stem, earlier.sample(earlier_pattern), now.sample(pattern))]
    # Variants count together, because a later version may add some. An adapter without any finding still gets a row.
    signatures = sorted({name.rpartition("@")[0] for found in earlier.signatures + now.signatures for name in found})
    patterns = {f"{bug} {signature}": re.escape(f"{signature}@") for signature in signatures} or {bug: ""}
    return [Comparison(name, earlier.sample(start), now.sample(start)) for name, start in patterns.items()]


def compare_commits(arguments: argparse.Namespace) -> int:
    mutants = hosted_mutants(arguments.raftsim)
    added = set(mutants) - set(hosted_mutants(arguments.earlier / "build/raftsim"))
    comparisons: list[Comparison] = []
    failures = []
    print("Findings per CPU minute, and their number:\n\n| bug | earlier | now |\n|---|---|---|")
    for bug in arguments.bugs or [*RARE_BUGS, *mutants, *CHEAPEST_ADAPTERS]:
        if bug in added:
            print(f"| {bug} | no such mutant | |")
            continue
        try:
            rows = measure(bug, arguments)
        except (Failure, OSError) as failure:
            failures.append(f"{bug} was not compared: {failure}")
            continue
        print(*rows, sep="\n", flush=True)
        comparisons += rows
    rarer, undecided = judge(comparisons)
    print()
    for verdict, rows in (("too few findings to judge", undecided), ("rarer", rarer)):
        for row in rows:
            print(f"{verdict}: {row.name}, from {row.earlier} to {row.now}")
    print(f"{len(rarer)} rarer, {len(undecided)} with too few findings, "
          f"{len(comparisons) - len(rarer) - len(undecided)} without a {EXCLUDED_LOSS}-fold loss")
    if failures:
        raise Failure("\n".join(failures))
    return 3 if rarer else 0


def absolute(path: str) -> Path:
    return Path(path).absolute()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--raftsim", default="build/raftsim", help="the program for campaigns")
    parser.add_argument("--fuzzer", default="build-fuzz/raftsim", help="a build with libFuzzer")
    parser.add_argument("--earlier", type=absolute, metavar="CHECKOUT", help="a checkout of an earlier commit, with its build/raftsim")
    parser.add_argument("--compiler", default="clang-22")
    parser.add_argument("--trials", type=int, default=10)
    parser.add_argument("--seconds", type=float, default=15, help="the CPU time of a trial; with --earlier, its elapsed time")
    parser.add_argument("bugs", nargs="*", help="by default all of fuzz/rare; with --earlier, also the hosted mutants and three adapters")
    arguments = parser.parse_args()
    if arguments.earlier and arguments.trials < 1:
        parser.error("--earlier needs at least one trial")
    adopt_orphans()
    try:
        if arguments.earlier:
            return compare_commits(arguments)
        print("| bug | campaign | fuzzer |\n|---|---|---|")
        for bug in arguments.bugs or RARE_BUGS:
            print(compare(Path(bug).resolve(), arguments), flush=True)
    except (Failure, OSError) as failure:
        print(f"benchmark_fuzzer: {failure}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
