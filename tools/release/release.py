#!/usr/bin/env python3
"""release.py DIRECTORY ARCHITECTURE... - builds the release files in DIRECTORY/dist; `./dev release` runs it.

clang compiles for every processor, against the libraries that sysroot.sh unpacks. DIRECTORY keeps these and the builds, so a second
run compiles only what has changed.
"""

import hashlib
import platform
import shutil
import sys
from pathlib import Path

from archives import files_below, write_tarball, write_wheel
from portability import excess_needs, platform_tag
from staging import ROOT, install_fuzzer, install_program, run

DEBIAN_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}


def cross_file(architecture: str, sysroot: Path) -> str:
    triplet = f"{architecture}-linux-gnu"
    clang = ["ccache", "clang-22"] if shutil.which("ccache") else ["clang-22"]
    compiler = [*clang, f"--target={triplet}", f"--sysroot={sysroot}", f"-resource-dir={sysroot}/usr/lib/llvm-22/lib/clang/22"]
    # The program prints its own man page and completions.
    emulator = "" if architecture == platform.machine() else f"exe_wrapper = ['qemu-{architecture}', '-L', '{sysroot}']"
    return f"""[binaries]
c = {compiler}
clang-22 = {clang}
c_ld = 'lld-22'
ar = 'llvm-ar-22'
strip = 'llvm-strip-22'
pkg-config = 'pkg-config'
{emulator}
[properties]
sys_root = '{sysroot}'
libsupcxx = '{sysroot}/usr/lib/libsupc++-16.a'
pkg_config_libdir = '{sysroot}/usr/lib/{triplet}/pkgconfig'
[host_machine]
system = 'linux'
cpu_family = '{architecture}'
cpu = '{architecture}'
endian = 'little'
"""


def install_notices(sysroot: Path, prefix: Path) -> None:
    """The licences of the code that is linked statically. That of libstdc++ asks for no notice."""
    directory = prefix / "share/raftsim/licenses"
    directory.mkdir()
    packages = {"json-c": "libjson-c-dev", "xxHash": "libxxhash-dev", "zlib": "zlib1g-dev", "LLVM": "libclang-rt-22-dev"}
    for name, package in packages.items():
        shutil.copyfile(sysroot / "usr/share/doc" / package / "copyright", directory / name)
    shutil.copyfile("/usr/share/doc/wasi-libc/copyright", directory / "wasi-libc")


def release(architecture: str, work: Path, dist: Path) -> None:
    sysroot, prefix = work / "sysroot", work / "prefix"
    work.mkdir(parents=True, exist_ok=True)
    if not sysroot.exists():
        run(ROOT / "tools/release/sysroot.sh", DEBIAN_ARCHITECTURES[architecture], sysroot)
        (work / "cross.ini").write_text(cross_file(architecture, sysroot), encoding="utf-8")
    shutil.rmtree(prefix, ignore_errors=True)
    cross = f"--cross-file={work}/cross.ini"
    install_program(work / "program", [cross, "-Db_lto=true", "-Dengine=enabled"], prefix)
    # The fuzz targets need no symbols, because the program replays every finding. An unused part of libstdc++ needs glibc 2.36.
    install_fuzzer(work / "fuzzer", [cross, "-Dstrip=true", "-Dc_link_args=-no-pie -Wl,--gc-sections"], prefix)
    install_notices(sysroot, prefix)

    embedded = [work / build / library for build in ("program", "fuzzer")
                for library in ("sim/linux/library/libraftsim_threads.so", "sim/libpreload.so")]
    for path in files_below(prefix) + embedded:
        if needs := excess_needs(path):
            sys.exit(f"{path} does not meet {platform_tag(architecture)}: it needs {', '.join(needs)}")
    print(write_tarball(prefix, architecture, dist))
    print(write_wheel(prefix, platform_tag(architecture), dist))


def main() -> None:
    directory = Path(sys.argv[1]).resolve()
    dist = directory / "dist"
    shutil.rmtree(dist, ignore_errors=True)
    dist.mkdir(parents=True)
    for architecture in sys.argv[2:]:
        print(f"building for {architecture}; the first build takes a few minutes", file=sys.stderr)
        release(architecture, directory / architecture, dist)
    sums = [f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n" for path in files_below(dist)]
    (dist / "SHA256SUMS").write_text("".join(sums), encoding="utf-8")


if __name__ == "__main__":
    main()
