"""foreign_tests.py RAFTSIM SUITE... - runs the installed tests of CPython and Go as executables, in the current directory.

A suite is python:MODULE or go:PACKAGE. Each test that fails, or that ends its process, must match a class of differences.txt.
"""
import collections
import json
import re
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
CLASSES = [line.split(" | ", 1) for line in (HERE / "differences.txt").read_text().splitlines() if line and line[0] != "#"]


def simulate(command):
    """Returns the result and the output of each test that has begun. A process that ends early fails its last test."""
    lines = [f"server = {command}", "client = sleep 100000", "election-timeout = 5s", "allows = early-faults",
             "absent-calls = fork execve", ""]
    Path("suite.server").write_text("\n".join(lines))
    # An exit at the first start would count as a mistake in the description.
    Path("suite.scn").write_text("cluster 1\nset election-timeout 5s..10s\ncrash n1\nrun 6s\nrestart n1\nrun 300s\n")
    done = subprocess.run([sys.argv[1], "replay", "suite.scn", "--node", "suite.server", "--trace", "--format", "json"],
                          capture_output=True, text=True, errors="replace", check=False)
    records = [json.loads(line) for line in done.stdout.splitlines()]
    tests = {}
    for line in (line for record in records for line in record.get("log", [])):
        if re.match("the server (exits|makes|computes|maps) ", line):  # Its last output follows again.
            break
        if begun := re.match(r"=== RUN +([^/\s]+)$", line):
            tests[begun[1]] = ["ENDED", ""]
        elif ended := re.match(r"--- (PASS|FAIL|SKIP): (\S+)", line):
            tests[ended[2]][0] = ended[1]
        elif tests:
            tests[next(reversed(tests))][1] += line + "\n"
    for test in tests.values():
        test[1] += " ".join(str(record.get("text", "")) for record in records if record["type"] == "scenario") * (test[0] == "ENDED")
    return tests


def run_python(module):
    Path("run_unittests.py").write_text((HERE / "programs/run_unittests.py").read_text())
    count = 0
    while tests := simulate(f"/usr/bin/python3 /project/run_unittests.py {module} {count}"):
        yield from tests.items()
        count += len(tests)


def run_go(package):
    subprocess.run(["go", "test", "-c", "-vet=off", "-o", "suite.test", package], check=True)
    for name in subprocess.run(["./suite.test", "-test.list=^Test"], capture_output=True, text=True, check=True).stdout.split():
        yield name, simulate(f"./suite.test -test.v -test.short -test.run=^{name}$").get(name, ["ENDED", "it has not begun"])


def main():
    unexplained = 0
    for suite in sys.argv[2:]:
        language, name = suite.split(":")
        counts = collections.Counter()
        for test, (result, output) in (run_python if language == "python" else run_go)(name):
            if result in ("FAIL", "ENDED"):
                result = next((title for title, pattern in CLASSES if re.search(pattern, f"{test}\n{output}")), "UNEXPLAINED")
            if result == "UNEXPLAINED":
                print(f"  {test}: {' '.join(output.split())[-260:]}")
            counts[result] += 1
        print(suite, dict(counts), flush=True)
        unexplained += counts["UNEXPLAINED"] + (counts["PASS"] == 0)
    return int(unexplained > 0)


sys.exit(main())
