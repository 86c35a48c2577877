"""Checks that a program needs nothing but glibc and libgcc_s, in the versions that the platform tag of the wheel promises."""

import re
import subprocess
from pathlib import Path

# The policy manylinux_2_34. The check for leaks needs mallinfo2 of glibc 2.33, and the runtime for threads needs 2.30.
NEWEST = {"GLIBC": (2, 34), "GCC": (7, 0, 0)}
LIBRARIES = ["libc.so.6", "libm.so.6", "libresolv.so.2", "libgcc_s.so.1", "ld-linux-x86-64.so.2", "ld-linux-aarch64.so.1"]


def platform_tag(architecture: str) -> str:
    major, minor = NEWEST["GLIBC"]
    return f"manylinux_{major}_{minor}_{architecture}"


def is_allowed(version: str) -> bool:
    match = re.fullmatch(r"([A-Z]+)_([0-9.]+)", version)
    return match is not None and tuple(map(int, match[2].split("."))) <= NEWEST.get(match[1], ())


def excess_needs(path: Path) -> list[str]:
    """Returns the libraries, search paths and symbol versions that the file must not need. Other files than ELF need nothing."""
    if not path.read_bytes().startswith(b"\x7fELF"):
        return []
    text = subprocess.run(["llvm-readelf-22", "--dynamic", "--version-info", path], capture_output=True, text=True, check=True).stdout
    libraries = [name for name in re.findall(r"\((?:NEEDED|RPATH|RUNPATH)\).*\[(.*)\]", text) if name not in LIBRARIES]
    versions = [name for name in re.findall(r"Name: (\S+) +Flags: \S+ +Version:", text) if not is_allowed(name)]
    return libraries + versions
