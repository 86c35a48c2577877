"""Builds raftsim, and installs it into a directory that works wherever it is moved to."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# As in ./dev build, fixed addresses make the program faster, and assertions stay on.
FLAGS = [f"-Dc_args={os.environ.get('CPPFLAGS', '')} {os.environ.get('CFLAGS', '')} -UNDEBUG -fno-pie",
         f"-Dc_link_args={os.environ.get('LDFLAGS', '')} -no-pie"]


def project_version() -> str:
    versions: list[str] = re.findall(r"^  version: '(.*)',$", (ROOT / "meson.build").read_text(encoding="utf-8"), re.MULTILINE)
    return versions[0]


def run(*command: str | Path, **variables: str) -> None:
    """Runs the command with these additions to the environment. Its output shows the progress, and pip hides it unless a step fails."""
    status = subprocess.run(command, cwd=ROOT, env=os.environ | variables, check=False).returncode
    if status != 0:
        sys.exit(f"{' '.join(map(str, command))}: exit status {status}")


def build(directory: Path, options: list[str], tags: list[str], prefix: Path, compiler: str = "") -> None:
    """Builds and installs the files with these install tags. A directory that is already configured keeps its options."""
    if not (directory / "build.ninja").exists():
        run("meson", "setup", directory, "--prefix=/", "--libdir=lib", "--includedir=include", "-Dpkgconfig.relocatable=true",
            "-Dtests=false", *FLAGS, *options, **({"CC": compiler} if compiler else {}))
    # If files were added, ninja configures again.
    subprocess.run([ROOT / "tools/meson/glob.sh", directory], capture_output=True, check=False)
    run("ninja", "-C", directory, "build.ninja")
    plan = json.loads((directory / "meson-info/intro-install_plan.json").read_text(encoding="utf-8"))
    targets = [os.path.relpath(path, directory) for path, target in plan["targets"].items() if target["tag"] in tags]
    run("ninja", "-C", directory, *targets)
    run("meson", "install", "-C", directory, "--no-rebuild", "--quiet", "--destdir", prefix, "--tags", ",".join(tags))


def install_program(directory: Path, options: list[str], prefix: Path) -> None:
    build(directory, options, ["runtime", "devel", "man"], prefix)


def install_fuzzer(directory: Path, options: list[str], prefix: Path, compiler: str = "") -> None:
    """The fuzz targets have a build of their own, because their instrumentation would slow the program down."""
    build(directory, [*options, "-Dengine=disabled", "-Dfuzzing_engine=libfuzzer"], ["fuzz"], prefix, compiler)
