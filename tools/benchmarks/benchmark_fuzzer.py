#!/usr/bin/env python3
"""Compares a campaign with the fuzzer on the rare bugs of fuzz/rare, in CPU time (docs/evidence/benchmarks.md).

A bug is a patch of the C template's node.c or of the core in raft/, or a sed script for the file of etcd's raft that its line `file:`
names. Its line `signature:` has a regular expression for the start of its findings. Each trial starts from other seeds, or from an empty
corpus, and continues past other findings. The exit status is 0 even for misses, and 1 if a build fails or raftsim stops early.
"""

import argparse
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from benchmark_lib import Failure, adopt_orphans, tree_seconds
from mutate_library import ADAPTERS, Library

ROOT = Path(__file__).resolve().parents[2]
POLL_SECONDS = 0.1
SEEDS_PER_TRIAL = 1_000_000
COUNTERS = "-fsanitize-coverage=inline-8bit-counters,pc-table"


def call(command: list[str], directory: Path) -> None:
    result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise Failure(f"{' '.join(command)} exits with {result.returncode}: {result.stdout}{result.stderr}")


def build(bug: Path, directory: Path, compiler: str, flags: list[str]) -> Path:
    """Builds the node with the bug in a new directory, and returns the path of its library."""
    shutil.copytree(ROOT / "raft", directory / "raft")
    shutil.copy(ROOT / "sdk/c/template/node.c", directory)
    call(["patch", "--strip=1", "--fuzz=0", f"--input={bug}"], directory)
    sources = ["node.c"]
    if "\n+++ b/raft/" in bug.read_text(encoding="utf-8"):
        core = [path for path in sorted(directory.glob("raft/*.c")) if path.name not in ("example.c", "storage.c")]
        sources = [*map(str, core), "raft/host/core.c"]
    includes = ["-Iraft", f"-I{ROOT}/include", f"-I{ROOT}/sdk/c/include"]
    call([compiler, *flags, "-shared", "-fPIC", "-fvisibility=hidden", *includes, *sources, "-o", "node.so"], directory)
    return directory / "node.so"


def header(bug: Path, name: str) -> str:
    line = re.search(f"^(?:# )?{name}: (.+)", bug.read_text(encoding="utf-8"), re.MULTILINE)
    if not line:
        raise Failure(f"{bug} has no line '{name}:'")
    return line[1]


def build_etcd(bug: Path, directory: Path) -> tuple[Path, Path]:
    """Builds the adapter with the bug, without and with counters."""
    library = Library("etcd-raft", directory)
    file = library.copy / header(bug, "file")
    original = file.read_bytes()
    call(["sed", "--in-place", f"--file={bug}", str(file)], directory)
    if file.read_bytes() == original:
        raise Failure(f"{bug} does not change {file.name}")
    command = [str(ADAPTERS / "scripts/build.sh"), "etcd-raft", "--path", str(library.copy)]
    call(command, directory)
    call([*command, "--fuzz"], directory)
    return directory / "build/adapters/etcd-raft.so", directory / "build/adapters/etcd-raft.fuzz.so"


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
        known = []
        if bug.suffix == ".sed":
            plain, counted = build_etcd(bug, Path(directory))
            known = ["--known", str(ADAPTERS / "etcd-raft/known.txt")]
        else:
            plain = build(bug, Path(directory, "plain"), arguments.compiler, ["-O2"])
            counted = build(bug, Path(directory, "counted"), arguments.compiler, ["-O2", COUNTERS])
        run, fuzz = [arguments.raftsim, "run", "--node", str(plain), *known], [arguments.fuzzer, "fuzz", "--node", str(counted), *known]
        campaigns, fuzzers = [], []
        for first in range(SEEDS_PER_TRIAL, (arguments.trials + 1) * SEEDS_PER_TRIAL, SEEDS_PER_TRIAL):
            seeds = f"{first}..{first + SEEDS_PER_TRIAL - 1}"
            campaigns.append(trial([*run, "--seeds", seeds], signature, arguments.seconds))
            fuzzers.append(trial(fuzz, signature, arguments.seconds))
    return f"| {bug.stem} | {cell(campaigns)} | {cell(fuzzers)} |"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--raftsim", default="build/raftsim", help="the program for campaigns")
    parser.add_argument("--fuzzer", default="build-fuzz/raftsim", help="a build with libFuzzer")
    parser.add_argument("--compiler", default="clang-19")
    parser.add_argument("--trials", type=int, default=10)
    parser.add_argument("--seconds", type=float, default=15, help="the CPU time of a trial")
    parser.add_argument("bugs", nargs="*", type=Path, help="by default all of fuzz/rare")
    arguments = parser.parse_args()
    adopt_orphans()
    print("| bug | campaign | fuzzer |\n|---|---|---|")
    try:
        for bug in arguments.bugs or sorted(ROOT.glob("fuzz/rare/*")):
            print(compare(bug.resolve(), arguments), flush=True)
    except (Failure, OSError) as failure:
        print(f"benchmark_fuzzer: {failure}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
