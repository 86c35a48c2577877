"""The build backend (PEP 517) of `pip install .`: compiles raftsim for this system, and returns a wheel like that of a release."""

import platform
import subprocess
import sys
import tempfile
from pathlib import Path

from archives import write_wheel
from staging import ROOT, install_fuzzer, install_program


class UnsupportedOperation(Exception):
    """PEP 517 defines this name."""


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    raise UnsupportedOperation("raftsim has no source distribution for Python; 'meson dist' creates its source tarball")


def shell(script: str) -> subprocess.CompletedProcess[str]:
    """Runs a script that may call the functions with which ./dev finds its dependencies."""
    return subprocess.run(["sh", "-c", f". tools/dependencies.sh; {script}"], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=False)


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: str | None = None) -> str:
    if sys.platform != "linux":
        sys.exit("raftsim runs only on Linux; see 'Docker and WSL' in docs/guide/1-install.md")
    # Unlike ./dev, pip must not change the system, so the missing packages are only named.
    if shell('missing=$(missing_rows build); [ -z "$missing" ] || report_missing').returncode != 0:
        sys.exit(2)
    is_gcc = "Free Software Foundation" in shell("${CC:-cc} --version").stdout
    clang = shell('probe_fuzzer clang && echo "$tool"').stdout.strip()
    with tempfile.TemporaryDirectory() as work:
        prefix = Path(work, "prefix")
        install_program(Path(work, "program"), [f"-Db_lto={str(is_gcc).lower()}"], prefix)
        if clang:
            install_fuzzer(Path(work, "fuzzer"), [], prefix, clang)
        else:
            print("The fuzzer is left out, because no clang with libFuzzer is installed.")
        return write_wheel(prefix, f"linux_{platform.machine()}", Path(wheel_directory)).name
