"""Runs raftsim from a test of pytest or unittest."""
import os
import shutil
import subprocess
import sys
from pathlib import Path

# pytest and unittest leave the frames of this module out of a failure, so that it leads to raftsim's output.
__tracebackhide__ = True
__unittest = True


def check(node: str | os.PathLike[str], seeds: str = "1..20", *options: str) -> None:
    """Replays the scenarios of a node and runs a range of seeds. If either fails, prints its output and raises AssertionError.

    `node` is the executable. Its directory may hold `scenarios/` and `known.txt`. The variable RAFTSIM names the program, and
    RAFTSIM_SEEDS overrides `seeds`. `options` are added to `raftsim run`. The node finds the Python of this test first on its
    PATH, so a virtual environment need not be activated.
    """
    project, option = Path(node).parent, f"./{Path(node).name}"
    seeds = os.environ.get("RAFTSIM_SEEDS") or seeds
    if str(seeds).isdigit():
        raise AssertionError(f"the seeds must be a range: write 1..{seeds}, or {seeds}..{seeds} for that one seed")
    known = ["--known", "known.txt"] if (project / "known.txt").exists() else []
    failures = _run(project, "replay", "--node", option, "scenarios", *known) if (project / "scenarios").is_dir() else []
    # The campaign also runs after a scenario has failed, because only its findings are shrunk and have a report.
    failures += _run(project, "run", "--node", option, "--seeds", seeds, *known, *options)
    if failures:
        raise AssertionError("; ".join(failures))


def check_node(node: str | os.PathLike[str]) -> None:
    """Runs the conformance tests of `raftsim check-node`, with the same files and variables as `check`, and fails like it."""
    project = Path(node).parent
    known = ["--known", "known.txt"] if (project / "known.txt").exists() else []
    if failures := _run(project, "check-node", f"./{Path(node).name}", *known):
        raise AssertionError("; ".join(failures))


def _run(project: Path, *arguments: str) -> list[str]:
    """If the command fails, prints its output and returns one line about it. Test runners repeat the message of a failure."""
    program = os.environ.get("RAFTSIM") or "raftsim"
    path = os.pathsep.join(filter(None, [os.path.dirname(sys.executable), *os.get_exec_path()]))
    found = shutil.which(program) or program  # The directory of this Python must not hide the raftsim that the user has chosen.
    command = [os.path.abspath(found) if os.sep in found else found, *arguments]
    try:
        result = subprocess.run(command, cwd=project, env={**os.environ, "PATH": path},
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    except OSError as error:
        raise AssertionError(f"cannot run {program}: {error.strerror}; put raftsim on the PATH, or set RAFTSIM") from None
    if result.returncode == 0:
        return []
    print(result.stdout, end="", flush=True)
    return [f"raftsim {' '.join(arguments)}: exit code {result.returncode}"]
