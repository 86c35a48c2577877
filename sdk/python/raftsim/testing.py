"""Runs raftsim from a test of pytest or unittest."""
import os
import shutil
import subprocess
import sys
from pathlib import Path


def check(node: "str | os.PathLike[str]", seeds: str = "1..20", *options: str) -> None:
    """Replays the scenarios of a node and runs a range of seeds. Raises AssertionError with raftsim's output if that fails.

    `node` is the executable. Its directory may hold `scenarios/` and `known.txt`. The variable RAFTSIM names the program, and
    RAFTSIM_SEEDS overrides `seeds`. `options` are added to `raftsim run`. The node finds the Python of this test first on its
    PATH, so a virtual environment need not be activated.
    """
    project, option = Path(node).parent, f"./{Path(node).name}"
    if (project / "scenarios").is_dir():
        _run(project, "replay", "--node", option, "scenarios")
    known = ["--known", "known.txt"] if (project / "known.txt").exists() else []
    _run(project, "run", "--node", option, "--seeds", os.environ.get("RAFTSIM_SEEDS") or seeds, *known, *options)


def _run(project: Path, *arguments: str) -> None:
    program = os.environ.get("RAFTSIM") or "raftsim"
    path = os.pathsep.join(filter(None, [os.path.dirname(sys.executable), *os.get_exec_path()]))
    found = shutil.which(program) or program  # The directory of this Python must not hide the raftsim that the user has chosen.
    command = [os.path.abspath(found) if os.sep in found else found, *arguments]
    try:
        result = subprocess.run(command, cwd=project, env={**os.environ, "PATH": path},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    except OSError as error:
        raise AssertionError(f"cannot run {program}: {error.strerror}; put raftsim on the PATH, or set RAFTSIM") from None
    if result.returncode != 0:
        raise AssertionError(f"raftsim {' '.join(arguments)}: exit code {result.returncode}\n{result.stdout}")
