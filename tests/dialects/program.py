"""The program under test, with its dialects and mutants."""
import json
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
LEVEL_MAX = 3
FINDING_CODES = (1, 3)  # A violation, or a stall.

type Record = dict[str, Any]


@dataclass
class Dialect:
    name: str
    includes: list[str]
    conflicts: list[str]
    changes: list[str]
    lacks: list[str]
    repairs: list[str]
    level_min: int


@dataclass
class Mutant:
    id: str
    profile: str
    needs: list[str]


@dataclass(frozen=True)
class Subject:
    """A mutant in some dialects, as the checks of one level see it."""

    mutant: Mutant
    names: str = ""  # With "+" between them.
    level: int = LEVEL_MAX

    def arguments(self) -> list[str]:
        node = f"hosted:{self.mutant.id}+{self.names}".rstrip("+")
        return ["--node", node, "--profile", self.mutant.profile, "--level", str(self.level)]


class Program:
    def __init__(self, path: str) -> None:
        self.path = str(Path(path).resolve())
        # A search names all checks, because it needs no harm of an early warning.
        self.checks = ",".join(line.split()[0] for line in self.run("list", "checks").stdout.splitlines())

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        with tempfile.TemporaryDirectory() as directory:
            return subprocess.run([self.path, *arguments], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def simulate(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """Uses one worker, because the matrix already runs its commands in parallel."""
        return self.run(*arguments, "-j", "1", "--format", "json")

    def search(self, subject: Subject, first: int, last: int) -> tuple[Record | None, Record]:
        """Returns the first finding, and the summary with the notes about exemptions."""
        result = self.simulate("run", *subject.arguments(), "--seeds", f"{first}..{last}", "--check", self.checks, "--no-shrink")
        records = [json.loads(line) for line in result.stdout.splitlines()]
        summary = next((r for r in records if r["type"] == "summary"), None)
        if summary is None or result.returncode not in (0, *FINDING_CODES):
            sys.exit(f"{' '.join(subject.arguments())}: exit {result.returncode}: {result.stderr}")
        finding = next((r for r in records if r["type"] == "finding" and r["kind"] != "undecided"), None)
        return finding, {**summary, "exempted": " ".join(note for note in summary["notes"] if "was exempted" in note)}

    def dialects(self) -> dict[str, Dialect]:
        fields: dict[str, dict[str, list[str]]] = {}
        for line in self.run("list", "dialects").stdout.splitlines():
            if line.startswith(" "):
                key, value = line.strip().split(": ", 1)
                fields[next(reversed(fields))][key] = value.split()
            else:
                fields[line] = {"includes": [], "conflicts": [], "changes": [], "lacks": [], "repairs": [], "level": ["0"]}
        return {name: Dialect(name, f["includes"], f["conflicts"], f["changes"], f["lacks"], f["repairs"], int(f["level"][0]))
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


def expand(names: str, dialects: dict[str, Dialect]) -> list[Dialect]:
    """Returns the named dialects, and those that they include."""
    return [dialects[other] for name in names.split("+") if name for other in [name, *dialects[name].includes]]
