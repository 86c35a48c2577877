#!/usr/bin/env python3
"""Times raftsim's commands on the templates of `new-node`, with small and large inputs, in CPU seconds of all processes.

Each build gets its own templates. The builds take turns, and each cell is the median of its trials. The ratio says how many times as fast
as the first build the last one is. A seed may be another run in another build, so the ratio of a campaign compares the time of a step.
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

from benchmark_lib import Failure, adopt_orphans

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Template:
    node: str
    build: str
    seeds: int  # Those of a campaign that takes a few seconds.


TEMPLATES = {
    "c": Template("./libnode.so", "make", 1000),
    "cpp": Template("./libnode.so", "make", 1000),
    "rust": Template("target/debug/libnode.so", "cargo build --jobs 1", 500),
    "go": Template("./libnode.so", "go build -buildmode=c-shared -o libnode.so", 500),
    "python": Template("./node.py", "true", 100),
    "java": Template("./node.sh", "javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -d target/classes src/main/java/*/*.java", 100),
    "server": Template("sample.server", "true", 5),
}


@dataclass(frozen=True)
class Row:
    command: str
    has_bug: bool = False  # The node forgets its vote at a restart. All builds get the files of the first build's finding.
    status: int = 0


RUN = "run --node {node} -j 1 --format json"
ROWS = {
    "run-1": Row(RUN + " --seed 1 --steps 100"),
    "run": Row(RUN + " --seeds 1..{seeds}"),
    "run-63": Row(RUN + " --seeds 1..{few_seeds} --nodes 63"),
    "replay-1": Row("replay --node {node} -j 1 {root}/examples/partition.scn"),
    "replay": Row("replay --node {node} -j 1 {root}/scenarios"),
    "check-node": Row("check-node {node} -j 1"),
    "fuzz": Row("fuzz --node {node} -j 1 --seed 1 --time 3s --format json --out out"),  # The build must include the fuzzer.
    "find": Row("run --node {node} -j 1 --out out", has_bug=True, status=1),
    "shrink": Row("shrink {finding}/found.run --node {node} -j 1 -o out/shrunk.scn", has_bug=True),
    "keep": Row("keep {finding}/found.scn --node {node} -o out/kept.scn", has_bug=True),
    "report": Row("report {finding}/found.scn --node {node} -j 1 -o out/report.html", has_bug=True),
    "merge-1": Row("merge {finding}/1.json --out out", has_bug=True, status=1),
    "merge": Row("merge {finding}/6000.json --out out", has_bug=True, status=1),
}
CAMPAIGNS = {"run", "run-63", "fuzz"}


@dataclass(frozen=True)
class Cost:
    seconds: float
    megabytes: float  # The peak of the largest process.
    steps: int  # 0: the command is no campaign.


def measure(command: list[str], directory: Path, status: int) -> tuple[Cost, str]:
    """Returns the cost and the output. The programs of killed workers are adopted, and must have ended before their time is known."""
    seconds, kilobytes = 0.0, 0
    with tempfile.TemporaryFile("w+", errors="replace") as out:
        process = subprocess.Popen(command, cwd=directory, stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        while True:
            try:
                pid, ending, usage = os.wait3(0)
            except ChildProcessError:
                break
            seconds += usage.ru_utime + usage.ru_stime
            kilobytes = max(kilobytes, usage.ru_maxrss)
            if pid == process.pid:
                process.returncode = os.waitstatus_to_exitcode(ending)
        out.seek(0)
        text = out.read()
    if process.returncode != status:
        raise Failure(f"{' '.join(command)}: exit status {process.returncode}\n{text[-2000:]}")
    steps = sum(json.loads(line).get("steps", 0) for line in text.splitlines() if line.startswith('{"type":"summary"'))
    return Cost(seconds, kilobytes / 1000, steps), text


def make_project(raftsim: Path, language: str, has_bug: bool, work: Path) -> Path:
    """A project that an earlier call has completed is used again."""
    project = work / (language + "-with-bug" * has_bug)
    if not (project / "complete").exists():
        shutil.rmtree(project, ignore_errors=True)
        work.mkdir(parents=True, exist_ok=True)
        measure([str(raftsim), "new-node", language, project.name], work, 0)
        if has_bug:
            measure(["patch", "--strip=1", f"--input={ROOT}/sdk/{language}/tests/nodes/vote.patch"], project, 0)
        measure(["sh", "-c", TEMPLATES[language].build], project, 0)
        (project / "complete").touch()
    return project


def make_finding(raftsim: Path, node: str, project: Path) -> Path:
    """Returns a directory with a saved run, its scenario, its shard, and that shard with the finding copied to 6,000 seeds."""
    directory = project / "finding"
    if not (directory / "6000.json").exists():
        shutil.rmtree(directory, ignore_errors=True)
        _, shard = measure([str(raftsim), *RUN.format(node=node).split(), "--out", str(directory)], project, 1)
        finding = next(json.loads(line) for line in shard.splitlines() if line.startswith('{"type":"finding"'))
        shutil.copy(finding["artefact"], directory / "found.run")
        shutil.copy(finding["scenario"], directory / "found.scn")
        copies = (json.dumps(finding | {"seed": finding["seed"] + i}, separators=(",", ":")) + "\n" for i in range(1, 6000))
        (directory / "1.json").write_text(shard)
        with open(directory / "6000.json", "w") as file:
            file.writelines(copies)
            file.write(shard)
    return directory


def time_row(builds: list[Path], language: str, row: Row, trials: int, work: Path) -> list[Cost]:
    template = TEMPLATES[language]
    projects = [make_project(raftsim, language, row.has_bug, work / str(number)) for number, raftsim in enumerate(builds, 1)]
    finding = make_finding(builds[0], template.node, projects[0]) if row.has_bug else None
    words = [word.format(node=template.node, seeds=template.seeds, few_seeds=max(template.seeds // 50, 1), root=ROOT, finding=finding)
             for word in row.command.split()]
    costs: list[list[Cost]] = [[] for _ in builds]
    for _ in range(trials):
        for raftsim, project, column in zip(builds, projects, costs):
            shutil.rmtree(project / "out", ignore_errors=True)
            (project / "out").mkdir()
            column.append(measure([str(raftsim), *words], project, row.status)[0])
    return [Cost(statistics.median(cost.seconds for cost in column), max(cost.megabytes for cost in column), column[0].steps)
            for column in costs]


def format_row(language: str, name: str, costs: list[Cost]) -> str:
    has_steps = name in CAMPAIGNS and all(cost.steps > 0 for cost in costs)
    times = [cost.seconds / cost.steps if has_steps else cost.seconds for cost in costs]
    cells = [f"{cost.seconds:7.2f} s {cost.megabytes:5.0f} MB " + (f"{time * 1e6:8.2f} µs/step" if has_steps else " " * 16)
             for cost, time in zip(costs, times)]
    ratio = f"{times[0] / times[-1]:6.2f}x" if len(costs) > 1 else ""
    return f"{language:7}{name:11}{' |'.join(cells)}{ratio}".rstrip()


def main() -> int:
    rows = "\n".join(f"  {name:11}{row.command}{', with a bug' * row.has_bug}" for name, row in ROWS.items())
    parser = argparse.ArgumentParser(description=__doc__, epilog=f"rows:\n{rows}", formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("raftsim", type=Path, nargs="+", help="the builds to compare, the oldest first")
    parser.add_argument("--templates", nargs="+", choices=TEMPLATES, default=list(TEMPLATES), help="default: all")
    parser.add_argument("--rows", nargs="+", choices=ROWS, default=list(ROWS), metavar="ROW", help="default: all")
    parser.add_argument("--trials", type=int, default=3, help="default: 3")
    parser.add_argument("--work", type=Path, help="keep the projects in WORK/1, WORK/2, ..., and use those that are there")
    options = parser.parse_args()
    if options.trials < 1:
        parser.error("--trials must be at least 1")
    adopt_orphans()
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # Each process would compile the SDK again.
    builds, has_failed = [raftsim.resolve() for raftsim in options.raftsim], False
    with tempfile.TemporaryDirectory() as temporary:
        work = (options.work or Path(temporary)).resolve()
        for language in options.templates:
            for name in options.rows:
                if ROWS[name].has_bug and not (ROOT / "sdk" / language / "tests/nodes/vote.patch").exists():
                    continue
                try:
                    print(format_row(language, name, time_row(builds, language, ROWS[name], options.trials, work)), flush=True)
                except (Failure, OSError) as failure:
                    print(f"benchmark_commands: {language}, {name}: {failure}", file=sys.stderr)
                    has_failed = True
    return has_failed


if __name__ == "__main__":
    sys.exit(main())
