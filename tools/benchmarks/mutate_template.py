#!/usr/bin/env python3
"""Runs the default campaign on mechanical mutants of the Rust template.

Each mutant differs from the template in one line: a comparison is flipped, a statement is dropped, or a number is off by one. The seed
orders the candidates, and the first COUNT that compile are the sample. The exit status is 0 even if mutants survive, 1 if a tool fails or
the unchanged template has a finding, and 2 for invalid arguments.
"""

import argparse
import hashlib
import itertools
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path

SDK = Path(__file__).resolve().parents[2] / "sdk/rust"
TEMPLATE = SDK / "template/src"


class Failure(Exception):
    """A step of the benchmark did not work, as opposed to a mutant that survived."""


def digest(*parts: object) -> str:
    return hashlib.sha256(repr(parts).encode()).hexdigest()[:16]


# ---- the generator ----

REPORTS = ("status", "entry")  # These functions describe the node to the checks, and are no part of Raft.
FLIPS = {
    " == ": [" != ", " <= ", " >= "],
    " != ": [" == "],
    " < ": [" >= ", " > "],
    " <= ": [" > ", " >= "],
    " > ": [" <= ", " < "],
    " >= ": [" < ", " <= "],
    ".min(": [".max("],
    ".max(": [".min("],
}
BOUNDARIES = {" < ": [" <= "], " <= ": [" < "], " > ": [" >= "], " >= ": [" > "]}
# An operand is a literal, a variable, a field, or a call without arguments. The compiler rejects the many that are not numbers to be read.
OPERAND = re.compile(r"(?<![\w.:])(?:\d+|[a-z_]+(?:\.[a-z_]+(?:\(\))?)*)(?![\w(:!]|\.\w)")
NUMERIC = re.compile(r"(?:\d+|.*(?:term|index|commit|last|prev|next|matched|sent|end|known|first|len)(?:\(\))?)")
STATEMENT = re.compile(r"\s*(?!let )[\w(].*;\s*")


@dataclass(frozen=True)
class Mutation:
    kind: str
    function: str
    line: int  # The first is 1.
    old: str
    new: str

    def apply(self, source: str) -> str:
        lines = source.split("\n")
        lines[self.line - 1] = self.new
        return "\n".join(lines)

    def __str__(self) -> str:
        change = f" => {self.new.strip()}" if self.new else ""
        return f"{self.kind} {self.function}:{self.line} {self.old.strip()}{change}"


def logic(source: str) -> Iterator[tuple[str, int, str]]:
    """Yields the function, number and code of each line in the body of a method. It relies on the layout of rustfmt."""
    function, is_body = "", False
    for number, line in enumerate(source.split("\n"), 1):
        if header := re.match(r"    fn (\w+)", line):
            function = header[1]
        if line == "    }":
            function, is_body = "", False
        if is_body and function not in REPORTS:
            yield function, number, line.split("//")[0].rstrip()
        is_body = is_body or (function != "" and line.endswith("{"))


def edits(code: str) -> Iterator[tuple[str, str]]:
    """Yields the kind and the new code of each mutation of a line."""
    masked = re.sub(r'"[^"]*"', lambda string: "#" * len(string[0]), code)
    for kind, table in (("flip", FLIPS), ("off-by-one", BOUNDARIES)):
        for old, replacements in table.items():
            for match, new in itertools.product(re.finditer(re.escape(old), masked), replacements):
                yield kind, code[: match.start()] + new + code[match.end() :]
    if STATEMENT.fullmatch(masked):
        yield "drop", ""
    for match, sign in itertools.product(OPERAND.finditer(masked), "+-"):
        before, after = masked[: match.start()], masked[match.end() :]
        is_target = re.match(r"[\w, .]*\)? \+?= ", after) is not None
        # Changing x in `x + 1` would repeat the mutation of the literal.
        if NUMERIC.fullmatch(match[0]) and not is_target and not re.match(r" [+-] 1\b", after):
            new = str(int(match[0]) + int(sign + "1")) if match[0].isdigit() else f"({match[0]} {sign} 1)"
            if new != "-1":
                yield "off-by-one", code[: len(before)] + new + code[match.end() :]


def generate(source: str, seed: int) -> list[Mutation]:
    """Returns all mutations in the order of the seed, taking the kinds in turn so that none crowds out the others."""
    kinds: dict[str, list[Mutation]] = {"flip": [], "drop": [], "off-by-one": []}
    for function, number, code in logic(source):
        for kind, new in edits(code):
            kinds[kind].append(Mutation(kind, function, number, code, new))
    # A hash without the line number keeps the order when unrelated lines change, and in every version of Python.
    shuffled = [sorted(kind, key=lambda m: digest(seed, m.function, m.old, m.new)) for kind in kinds.values()]
    return [mutation for turn in itertools.zip_longest(*shuffled) for mutation in turn if mutation is not None]


# ---- building ----


class Builder:
    """Compiles variants of the template with the checks of its Cargo profile, and keeps the libraries in a directory."""

    def __init__(self, directory: Path) -> None:
        sources = sorted([*(SDK / "src").rglob("*.rs"), TEMPLATE / "wire.rs"])
        self.directory = directory / digest(*(path.read_text() for path in sources))
        self.directory.mkdir(parents=True, exist_ok=True)
        (self.directory / "wire.rs").write_text((TEMPLATE / "wire.rs").read_text())
        if not (self.directory / "libraftsim.rlib").exists():
            if errors := self.compile(SDK / "src/lib.rs", "libraftsim.rlib", "--crate-type=rlib", "--crate-name=raftsim"):
                raise Failure(f"the SDK does not compile:\n{errors}")

    def compile(self, source: Path, output: str, *options: str) -> str:
        """Returns the errors of the source. An interrupted compiler leaves no output."""
        command = ["rustc", "--edition=2024", "-Awarnings", "-Copt-level=1", "-Cdebug-assertions", "-Cstrip=debuginfo"]
        result = subprocess.run([*command, *options, source, "-o", "partial"], cwd=self.directory, capture_output=True, text=True)
        if result.returncode == 0:
            (self.directory / "partial").rename(self.directory / output)
            return ""
        if result.returncode != 1 or not re.search(r"^error.*\n *--> ", result.stderr, re.MULTILINE):
            raise Failure(f"rustc failed for a reason other than the source:\n{result.stderr}")
        return result.stderr

    def build(self, source: str) -> Path | None:
        library = self.directory / f"{digest(source)}.so"
        rejection = library.with_suffix(".errors")
        if not library.exists() and not rejection.exists():
            (self.directory / "lib.rs").write_text(source)
            # Incremental builds are three times as fast. With ThinLTO, they can reuse stale objects and then fail to link.
            options = ["--crate-type=cdylib", "--extern=raftsim=libraftsim.rlib", "-Cincremental=incremental", "-Clto=off"]
            if errors := self.compile(Path("lib.rs"), library.name, *options):
                rejection.write_text(errors)
        return library if library.exists() else None


# ---- campaigns ----

OUTCOMES = ("violation", "stall", "crash", "hang", "undecided", "survived")
KINDS = {"violation": "violation", "nondeterminism": "violation", "stalled": "stall", "aborted": "crash", "hung": "hang"}


@dataclass(frozen=True)
class Result:
    outcome: str
    seed: int | None = None
    signature: str | None = None

    def __str__(self) -> str:
        return self.outcome if self.seed is None else f"{self.outcome} at seed {self.seed} ({self.signature})"


def campaign(raftsim: Path, library: Path, seeds: int) -> Result:
    """Returns the first finding. An undecided run is not a detection, so the campaign resumes after it."""
    result, first = Result("survived"), 1
    while first <= seeds:
        with tempfile.TemporaryDirectory() as out:
            options = ["--seeds", f"{first}..{seeds}", "--no-shrink", "-j", "1", "--format", "json", "--out", out]
            run = subprocess.run([raftsim, "run", "--node", library, *options], capture_output=True, text=True)
        finding = next((record for record in map(json.loads, run.stdout.splitlines()) if record["type"] == "finding"), None)
        if finding is None:
            if run.returncode != 0:
                raise Failure(f"raftsim exited with {run.returncode} and no finding for {library}:\n{run.stdout}{run.stderr}")
            break
        if finding["kind"] != "undecided":
            return Result("crash" if finding["check"] == "panic" else KINDS[finding["kind"]], finding["seed"], finding["signature"])
        if result.seed is None:
            result = Result("undecided", finding["seed"], finding["signature"])
        first = finding["seed"] + 1
    return result


def cached_campaign(raftsim: Path, library: Path, seeds: int) -> Result:
    """Keeps the result beside the library, where it is valid only for this build of raftsim."""
    path = library.with_suffix(f".{digest(hashlib.sha256(raftsim.read_bytes()).hexdigest(), seeds)}.json")
    if not path.exists():
        path.write_text(json.dumps(asdict(campaign(raftsim, library, seeds))))
    return Result(**json.loads(path.read_text()))


def print_totals(results: list[Result], rejected: int) -> None:
    outcomes = Counter(result.outcome for result in results)
    print(f"{len(results)} mutants:", ", ".join(f"{outcomes[outcome]} {outcome}" for outcome in OUTCOMES))
    seeds = [result.seed for result in results if result.seed is not None and result.outcome != "undecided"]
    print(f"{len(seeds)} found:", ", ".join(f"{sum(seed <= last for seed in seeds)} by seed {last}" for last in (1, 10, 100, 1000)))
    print(f"{rejected} candidates did not compile")


def benchmark(arguments: argparse.Namespace, source: str, directory: Path) -> None:
    builder = Builder(directory)
    template = builder.build(source)
    if template is None:
        raise Failure("the unchanged template does not compile")
    if (control := cached_campaign(arguments.raftsim, template, arguments.seeds)).outcome != "survived":
        raise Failure(f"the unchanged template does not pass: {control}")
    results: list[Result] = []
    rejected = 0
    for number, mutation in enumerate(generate(source, arguments.seed), 1):
        if len(results) == arguments.count:
            break
        if arguments.only and number not in arguments.only:
            continue
        library = builder.build(mutation.apply(source))
        if library is None:
            rejected += 1
        else:
            results.append(cached_campaign(arguments.raftsim, library, arguments.seeds))
            print(f"{number:3} {results[-1]}: {mutation}", flush=True)
    print_totals(results, rejected)


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--raftsim", type=lambda path: Path(path).resolve(), default="build/raftsim", help="default: %(default)s")
    parser.add_argument("--seed", type=int, default=1, help="order the candidates by this seed (default %(default)s)")
    parser.add_argument("--count", type=positive, default=150, help="stop after this many mutants (default %(default)s)")
    parser.add_argument("--seeds", type=positive, default=3000, help="run this many seeds on each mutant (default %(default)s)")
    parser.add_argument("--only", type=positive, nargs="+", metavar="NUMBER", help="test only the candidates with these numbers")
    parser.add_argument("--cache", type=Path, metavar="DIR", help="keep libraries and results in DIR, and resume from those that it has")
    parser.add_argument("--list", action="store_true", help="print all candidates with their numbers, and compile none")
    arguments = parser.parse_args()
    source = (TEMPLATE / "lib.rs").read_text()
    candidates = generate(source, arguments.seed)
    if arguments.only and max(arguments.only) > len(candidates):
        parser.error(f"there are only {len(candidates)} candidates")
    if arguments.list:
        for number, mutation in enumerate(candidates, 1):
            print(f"{number:3} {mutation}")
        return 0
    try:
        with tempfile.TemporaryDirectory() as scratch:
            benchmark(arguments, source, (arguments.cache or Path(scratch)).resolve())
    except (Failure, OSError) as error:
        print(f"mutate_template: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
