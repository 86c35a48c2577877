#!/usr/bin/env python3
"""Compares a campaign with the fuzzer on one wrong node, with equal CPU time (docs/evidence/benchmarks.md).

It prints a row with the CPU seconds that each trial needs for the signature, or "miss". Each trial starts from other seeds, or from an
empty corpus, and continues past other findings. The exit status is 0 even for misses, and 1 if raftsim stops early.
"""

import argparse
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from benchmark_lib import Failure, adopt_orphans, tree_seconds

POLL_SECONDS = 0.1
SEEDS_PER_TRIAL = 1_000_000


def trial(command: list[str], signature: str, budget: float) -> str:
    """The time includes the start, and the replay that precedes a report."""
    with tempfile.TemporaryDirectory() as directory:
        log = Path(directory, "log")
        options = ["--keep-going", "--no-shrink", "-j", "1", "--time", "1h", "--out", directory]
        before = tree_seconds(os.getpid())
        with log.open("wb") as output, subprocess.Popen(command + options, stdout=output, stderr=output) as process:
            try:
                while (seconds := tree_seconds(os.getpid()) - before) < budget:
                    text = log.read_text(encoding="utf-8", errors="replace")
                    if re.search(f"^  explain: .* explain '?(?:{signature})", text, re.MULTILINE):
                        return f"{seconds:.1f}"
                    if process.poll() is not None:
                        raise Failure(f"{' '.join(command)} exits with {process.returncode}: {text[-500:]}")
                    time.sleep(POLL_SECONDS)
                return "miss"
            finally:
                process.send_signal(signal.SIGINT)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--raftsim", required=True, help="a build with libFuzzer")
    parser.add_argument("--trials", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=15, help="the CPU time of a trial")
    parser.add_argument("--known", help="the known findings of the node's library")
    parser.add_argument("signature", help="a regular expression for the start of the bug's signature")
    parser.add_argument("node", help="the node of the campaign, without counters")
    parser.add_argument("fuzzed", nargs="+", help="the builds of that node for the fuzzer; each gets a column")
    arguments = parser.parse_args()
    adopt_orphans()
    known = ["--known", arguments.known] if arguments.known else []
    firsts = [number * SEEDS_PER_TRIAL for number in range(1, arguments.trials + 1)]
    columns = [[["run", "--node", arguments.node, "--seeds", f"{first}..{first + SEEDS_PER_TRIAL - 1}"] for first in firsts]]
    columns += [[["fuzz", "--node", node]] * arguments.trials for node in arguments.fuzzed]
    try:
        cells = [", ".join(trial([arguments.raftsim, *words, *known], arguments.signature, arguments.seconds) for words in column)
                 for column in columns]
    except (Failure, OSError) as failure:
        print(f"benchmark_fuzzer: {failure}", file=sys.stderr)
        return 1
    print("|", " | ".join([Path(arguments.node).name, *cells]), "|")
    return 0


if __name__ == "__main__":
    sys.exit(main())
