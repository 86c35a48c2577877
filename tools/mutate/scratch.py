#!/usr/bin/env python3
"""Copies the project in the current directory to build-mutate, and instruments the checks of the copy.

An *outcome* is a value of a condition, the report of a message, or either answer of an exemption for one of its messages. Each has one
byte in a record (runtime.h). Its name says that it never occurs, and has no line number, so that edits elsewhere leave it unchanged.
The copy's outcomes.json maps the names to the bytes. Files that are up to date stay untouched, so the copy's build is incremental.
"""

import json
import os
import re
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from conditions import find_conditions

CHECKS = ["sim/check/rules", "sim/check/properties", "sim/check/clients", "sim/key_value/checker", "sim/key_value/rules"]
NO_CHECKS = re.compile(r"/tests/|/evidence/|_(report|variant)\.[ch]$")  # Evidence, reports and variants only describe a violation.
GENERATED = {".git", "node_modules", "target", "raftsim-out", "__pycache__", ".mypy_cache", ".ruff_cache", ".pytest_cache"}
COPY, OUTCOMES = Path("build-mutate"), Path("outcomes.json")
TABLE = """
#define MESSAGE(check, id, name, class, ...) @message class MESSAGE_##id
#define EXEMPTION(id, name, effect, node, argument, ...) @exemption name __VA_ARGS__
#include "check/properties/properties.def"
"""


def project_files(root: Path) -> Iterator[Path]:
    for directory, children, names in os.walk(root):
        here = Path(directory).relative_to(root)
        children[:] = sorted(name for name in children if name not in GENERATED and (here.parts or not name.startswith("build")))
        yield from (here / name for name in sorted(names) if name not in GENERATED and (root / here / name).is_file())


def is_check(path: Path) -> bool:
    return path.suffix in (".c", ".h") and not NO_CHECKS.search(str(path)) and any(map(path.is_relative_to, CHECKS))


def table_rows(kind: str) -> list[list[str]]:
    """Returns the rows of that kind in the order of their enum."""
    command = [*shlex.split(os.environ.get("CC", "cc")), "-E", "-P", "-Isim", "-"]
    rows = subprocess.run(command, input=TABLE, stdout=subprocess.PIPE, text=True, check=True).stdout.split("@")
    return [words[1:] for words in (re.findall(r"[\w-]+", row) for row in rows) if words[:1] == [kind]]


class Instrumentation:
    def __init__(self, sources: dict[Path, str]) -> None:
        self.sources = sources
        self.outcomes: dict[str, dict[str, int]] = {"conditions": {}, "messages": {}, "exemptions": {}}
        self.size = 0
        # The parts of the record whose size seldom changes come first, so that an edit recompiles few files.
        messages = table_rows("message")
        report = self.add_messages(messages)
        answer = self.add_exemptions([name for _, name in messages])
        for path in sources:
            self.add_conditions(path)
        self.hook("is_exempt", answer)
        reporter = self.hook("begin_report", report)
        sources[reporter] += f'#define MUTATE_RECORD_SIZE {self.size}\n#include "tools/mutate/runtime.c"\n'
        for path, source in sources.items():
            if "mutate_" in source:
                sources[path] = f'#include "tools/mutate/runtime.h"\n#line 1\n{source}'

    def add_messages(self, rows: list[list[str]]) -> str:
        """Returns the statement that records a report."""
        first = self.size
        for number, (message_class, name) in enumerate(rows):
            if message_class != "RETIRED":
                self.outcomes["messages"][f"{name} is never reported"] = first + number
        self.size += len(rows)
        return f"mutate_record[{first} + message] = 1;"

    def add_exemptions(self, messages: list[str]) -> str:
        """Returns the statement that records an answer."""
        first = self.size
        for name, *suppressed in table_rows("exemption"):
            for message in suppressed:
                for applies, answer in enumerate(("refused", "granted")):
                    offset = self.size + 2 * messages.index(message) + applies
                    self.outcomes["exemptions"][f"{message}: the exemption {name} is never {answer}"] = offset
            self.size += 2 * len(messages)
        return f"mutate_record[{first} + 2 * (exemption * {len(messages)} + message) + applies] = 1;"

    def add_conditions(self, path: Path) -> None:
        source = self.sources[path]
        insertions = []
        seen: Counter[str] = Counter()
        for condition in find_conditions(source):
            name = f"{path.name} {condition.function}: `{condition.text}`"
            seen[name] += 1
            name += f" ({seen[name]})" if seen[name] > 1 else ""
            for value, word in enumerate(("false", "true")):
                self.outcomes["conditions"][f"{name} is never {word}"] = self.size + value
            insertions += [(condition.start, f"mutate_condition({self.size}, "), (condition.end, ")")]
            self.size += 2
        for position, text in sorted(insertions, reverse=True):
            source = source[:position] + text + source[position:]
        self.sources[path] = source

    def hook(self, function: str, statement: str) -> Path:
        """Inserts the statement at the start of that function, and returns its file."""
        for path, source in self.sources.items():
            if head := re.search(rf"^static [^(;]*\b{function}\([^)]*\) \{{", source, re.MULTILINE):
                self.sources[path] = source[:head.end()] + statement + source[head.end():]
                return path
        sys.exit(f"scratch.py: cannot instrument the checks: they have no static function {function}")


def update(path: Path, content: bytes, mode: int) -> None:
    if not path.is_file() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_bytes(content)
    path.chmod(mode)


def main() -> None:
    paths = list(project_files(Path()))
    checks = Instrumentation({path: path.read_text() for path in paths if is_check(path)})
    update(COPY / OUTCOMES, json.dumps(checks.outcomes, indent=0).encode(), 0o644)
    for path in set(project_files(COPY)).difference(paths, [OUTCOMES]):
        (COPY / path).unlink()
    for path in paths:
        update(COPY / path, checks.sources[path].encode() if path in checks.sources else path.read_bytes(), path.stat().st_mode)


if __name__ == "__main__":
    main()
