"""Runs raftsim from a test of pytest or unittest."""
import os
import subprocess
from pathlib import Path


def check(node: "str | os.PathLike[str]", seeds: str = "1..20", *options: str) -> None:
    """Replays the scenarios of a node and runs a range of seeds. Raises AssertionError with raftsim's output if that fails.

    `node` is the executable. Its directory may hold `scenarios/` and `known.txt`. The variable RAFTSIM names the program, and
    RAFTSIM_SEEDS overrides `seeds`. `options` are added to `raftsim run`.
    """
    project, option = Path(node).parent, f"./{Path(node).name}"
    if (project / "scenarios").is_dir():
        _run(project, "replay", "--node", option, "scenarios")
    known = ["--known", "known.txt"] if (project / "known.txt").exists() else []
    _run(project, "run", "--node", option, "--seeds", os.environ.get("RAFTSIM_SEEDS") or seeds, *known, *options)


def _run(project: Path, *arguments: str) -> None:
    program = os.environ.get("RAFTSIM") or "raftsim"
    command = [os.path.abspath(program) if os.sep in program else program, *arguments]
    try:
        result = subprocess.run(command, cwd=project, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    except OSError as error:
        raise AssertionError(f"cannot run {program}: {error.strerror}; put raftsim on the PATH, or set RAFTSIM") from None
    if result.returncode != 0:
        raise AssertionError(f"raftsim {' '.join(arguments)}: exit code {result.returncode}\n{result.stdout}")
