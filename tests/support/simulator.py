"""Runs raftsim for one case."""

import json
import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from . import nodes

type Record = dict[str, Any]
type Condition = str | Callable[[Record], object]

# A search of ten times the mean number of seeds misses with a probability of exp(-10), or once in 22,000 random streams.
BUDGET_FACTOR = 10


@dataclass(repr=False)
class Result:
    command: str
    status: int
    out: str
    err: str

    def __repr__(self) -> str:
        return f"<{self.command}>"

    @property
    def text(self) -> str:
        return self.out + self.err

    def records(self, kind: str) -> list[Record]:
        return [record for record in map(json.loads, self.out.split("\n")[:-1]) if record["type"] == kind]

    @cached_property
    def findings(self) -> list[Record]:
        return self.records("finding")

    @property
    def finding(self) -> Record:
        return self.findings[0]

    @cached_property
    def summary(self) -> Record:
        return self.records("summary")[0]


def meets(finding: Record, condition: Condition) -> bool:
    """A text lists patterns with " or " between them. Each is a whole signature or SIGNATURE@VARIANT, and * matches any text."""
    if callable(condition):
        return bool(condition(finding))
    pattern = "|".join(re.escape(part).replace(r"\*", ".*") for part in condition.split(" or "))
    signature = finding.get("signature") or finding["kind"]
    return any(re.fullmatch(pattern, name) for name in (signature, f"{signature}@{finding.get('variant')}"))


def status_of(finding: Record) -> int:
    """Returns the exit status of a campaign with only this finding."""
    return 3 if finding["kind"] in ("stalled", "suspect", "undecided") and not finding.get("named") else 1


@cache
def name_all_checks(program: str) -> str:
    """Returns the option that names every check. A campaign then ends at an early warning, and does not search for its harm."""
    checks = subprocess.run([program, "list", "checks"], capture_output=True, text=True, check=True).stdout
    return "--check " + ",".join(re.findall(r"(?m)^\S+", checks))


def with_named_checks(options: str) -> str:
    """Adds that option, unless the options select checks themselves."""
    return options if re.search(r"--check (?!all|-)", options) else f"{name_all_checks(os.environ['RAFTSIM'])} {options}"


class Simulator:
    """Commands run in `work`, which begins as a copy of the files of `topic`. If a command names ./NAME.so, and there is a file
    NAME.patch or NAME.case, that node is built first."""

    def __init__(self, topic: Path, work: Path) -> None:
        self.topic, self.work = topic, work
        shutil.copytree(topic, work, dirs_exist_ok=True, ignore=shutil.ignore_patterns("__*", "test_*.py", "*.golden"))

    def build(self, name: str, output: str = "", cflags: str = "") -> str:
        """Builds a node, by default as NAME.so, and returns the argument for --node."""
        path, output = nodes.find(name, self.topic), output or f"{name}.so"
        assert path, f"{self.topic} has no node {name}"
        nodes.build(path, self.work / output, shlex.split(cflags))
        return f"./{output}"

    def shell(self, command: str, status: int | None = 0) -> Result:
        """Runs a line of bash, which must exit with the status unless that is None."""
        for name in re.findall(r"\./([\w-]+)\.so\b", command):
            if not (self.work / f"{name}.so").exists() and nodes.find(name, self.topic):
                self.build(name)
        done = subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=self.work, stdin=subprocess.DEVNULL, capture_output=True,
                              encoding="utf-8", errors="backslashreplace", check=False)
        result = Result(command, done.returncode, done.stdout, done.stderr)
        print(f"$ {command}", *(line[:400] for line in result.text.splitlines()[-40:]), sep="\n")  # pytest shows this after a failure.
        assert status in (None, result.status), f"{command}: exit status {result.status}, not {status}"
        return result

    def run(self, arguments: str, status: int | None = 0) -> Result:
        return self.shell(f"raftsim {arguments}", status)

    def json(self, arguments: str, status: int | None = 0) -> Result:
        return self.run(f"{arguments} --format json", status)

    def still_fails(self, arguments: str) -> Result:
        """Replays saved scenarios. That must fail, and the run of each must reproduce its finding."""
        result = self.run(f"replay {arguments}", None)
        assert result.status in (1, 3), f"{result.command}: exit status {result.status}, not 1 or 3"
        lines = re.findall(r"(?m)^(?:pass|skip|FAIL)  .*", result.out)
        assert lines and all(re.match("FAIL  .*: reproduced the ", line) for line in lines), f"{result.command}: not reproduced"
        return result

    def findings(self, options: str, condition: Condition, last_seed: int) -> Iterator[Record]:
        """Yields the findings of `raftsim run OPTIONS` that meet the condition. The seeds run on demand, in growing batches, and
        with all checks named."""
        first = 1
        while first <= last_seed:
            last = min(first + first // 2 + 3, last_seed)
            result = self.json(f"run {with_named_checks(options)} --seeds {first}..{last} --keep-going --no-shrink --out search-out", None)
            statuses = {status_of(finding) for finding in result.findings if finding["kind"] != "undecided"}
            assert result.status in ([min(statuses)] if statuses else [0, 3]), f"{result.command}: exit status {result.status}"
            yield from (finding for finding in result.findings if meets(finding, condition))
            first = last + 1

    def search(self, options: str, condition: Condition, mean: int) -> Record:
        """Returns the first finding that meets the condition, as one of `mean` seeds does on average."""
        finding = next(self.findings(options, condition, BUDGET_FACTOR * mean), None)
        assert finding, f"raftsim run {options}: {BUDGET_FACTOR * mean} seeds have no such finding: {condition}"
        return finding

    def shrink(self, options: str, condition: Condition, mean: int) -> Path:
        """Shrinks a finding that meets the condition. Returns its scenario, which must reproduce it."""
        found = self.search(options, condition, mean)
        result = self.json(f"run {with_named_checks(options)} --seed {found['seed']}", status_of(found))
        finding = result.finding
        assert finding["signature"] == found["signature"]
        assert finding.get("scenario"), f"raftsim run {options} --seed {found['seed']} has no scenario: {result.err}"
        replay = self.still_fails(shlex.quote(finding["scenario"]))
        words = {"aborted": "crash", "stalled": "stall"}.get(found["kind"], f"{found['kind']} of {found['check']}")
        assert f"reproduced the {words}" in replay.text
        return self.work / finding["scenario"]
