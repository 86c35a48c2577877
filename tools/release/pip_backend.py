"""The build backend (PEP 517) of `pip install .`: compiles raftsim for this system, and returns a wheel like that of a release."""

import os
import platform
import subprocess
import sys
import tempfile
from pathlib import Path

from archives import metadata_files, wheel_tag, write_wheel
from staging import ROOT, install_fuzzer, install_program, project_version

PLATFORM = f"linux_{platform.machine()}"


class UnsupportedOperation(Exception):
    """PEP 517 defines this name."""


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    raise UnsupportedOperation("raftsim has no source distribution for Python; 'meson dist' creates its source tarball")


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: object = None) -> str:
    """Without this hook, pip would compile raftsim to learn its name and version."""
    directory = Path(metadata_directory, f"raftsim-{project_version()}.dist-info")
    directory.mkdir()
    for name, data in metadata_files(wheel_tag(PLATFORM)).items():
        (directory / name).write_bytes(data)
    return directory.name


def shell(script: str) -> subprocess.CompletedProcess[str]:
    """Runs a script that may call the functions with which ./dev finds its dependencies."""
    return subprocess.run(["sh", "-c", f". tools/setup/dependencies.sh; {script}"], cwd=ROOT,
                          stdout=subprocess.PIPE, text=True, check=False)


def compile_wheel(directory: Path, is_gcc: bool, clang: str) -> Path:
    with tempfile.TemporaryDirectory() as work:
        prefix, program = Path(work, "prefix"), Path(work, "program")
        install_program(program, ["-Dquick=true", f"-Db_lto={str(is_gcc).lower()}"], prefix)
        if clang:
            install_fuzzer(Path(work, "fuzzer"), ["-Dquick=true", f"-Dprogram_build={program}"], prefix, clang)
        else:
            print("The fuzzer is left out. To add it, install clang-22 and libclang-rt-22-dev, and then install raftsim again.")
        return write_wheel(prefix, PLATFORM, directory)


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: str | None = None) -> str:
    if sys.platform != "linux":
        sys.exit("raftsim runs only on Linux; see 'Docker and WSL' in docs/guide/1-install.md")
    # Unlike ./dev, pip must not change the system, so the missing packages are only named. GCC may come from the cache of ./dev.
    # pip's PYTHONPATH would hide the pip that installs it there.
    found = shell('unset PYTHONPATH; may_download=true; if find_missing build; then report_missing; fi; echo "$PATH"')
    if found.returncode != 0:
        sys.exit(2)
    os.environ["PATH"] = found.stdout.strip()
    compiler = shell("${CC:-cc} --version").stdout
    clang = shell('probe_fuzzer clang && echo "$tool"').stdout.strip()
    return compile_wheel(Path(wheel_directory), "Free Software Foundation" in compiler, clang).name
