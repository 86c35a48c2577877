"""Writes an installed prefix as a tarball and as a wheel. Equal files give equal archives."""

import gzip
import io
import stat
import sys
import tarfile
import tempfile
from pathlib import Path

from staging import ROOT, project_version, run

TIME = 315532800  # The start of 1980, which is the earliest time in a zip file.


def files_below(directory: Path) -> list[Path]:
    return sorted(path for path in directory.rglob("*") if path.is_file())


def mode_of(path: Path) -> int:
    return 0o755 if path.stat().st_mode & stat.S_IXUSR else 0o644


def write_tarball(prefix: Path, architecture: str, directory: Path) -> Path:
    """The archive has no entries for directories, so unpacking it into an existing prefix leaves their modes unchanged."""
    name = f"raftsim-{project_version()}"
    output = directory / f"{name}-linux-{architecture}.tar.gz"
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode="w") as archive:
        for path in files_below(prefix):
            entry = tarfile.TarInfo(f"{name}/{path.relative_to(prefix)}")
            entry.size, entry.mode, entry.mtime = path.stat().st_size, mode_of(path), TIME
            archive.addfile(entry, io.BytesIO(path.read_bytes()))
    output.write_bytes(gzip.compress(stream.getvalue(), mtime=0))
    return output


def metadata_files(tag: str) -> dict[str, bytes]:
    """Returns the files of a wheel's directory `dist-info`, without its record."""
    metadata = (f"Metadata-Version: 2.1\nName: raftsim\nVersion: {project_version()}\n"
                "Summary: Deterministic simulation testing and fuzzing for Raft\nLicense: MIT\nRequires-Python: >=3.11\n")
    wheel = f"Wheel-Version: 1.0\nGenerator: raftsim\nRoot-Is-Purelib: false\nTag: {tag}\n"
    return {"LICENSE": (ROOT / "LICENSE").read_bytes(), "METADATA": metadata.encode(), "WHEEL": wheel.encode()}


def wheel_tag(platform: str) -> str:
    return f"py3-none-{platform}"


def wheel_contents(prefix: Path, name: str, tag: str) -> dict[str, tuple[bytes, int]]:
    """Returns the bytes and the mode of each file. An installer puts `scripts` into PREFIX/bin, and `data` into PREFIX."""
    contents = {}
    for path in files_below(prefix):
        place = f"scripts/{path.name}" if path.parent == prefix / "bin" else f"data/{path.relative_to(prefix)}"
        contents[f"{name}.data/{place}"] = path.read_bytes(), mode_of(path)
    sdk = prefix / "share/raftsim/sdk/python"
    for path in files_below(sdk / "raftsim"):
        contents[str(path.relative_to(sdk))] = path.read_bytes(), mode_of(path)
    for file, data in metadata_files(tag).items():
        contents[f"{name}.dist-info/{file}"] = data, 0o644
    return contents


def write_wheel(prefix: Path, platform: str, directory: Path) -> Path:
    name, tag = f"raftsim-{project_version()}", wheel_tag(platform)
    with tempfile.TemporaryDirectory() as work:
        for file, (data, mode) in wheel_contents(prefix, name, tag).items():
            path = Path(work, file)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(data)
            path.chmod(mode)
        run(sys.executable, "-m", "wheel", "pack", work, "--dest-dir", directory.resolve(), SOURCE_DATE_EPOCH=str(TIME))
    return directory / f"{name}-{tag}.whl"
