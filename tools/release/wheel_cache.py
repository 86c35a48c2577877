"""Keeps the last wheel that was built from source. pipx installs a package once only to learn its name, and would compile it twice."""

import contextlib
import hashlib
import os
import re
import shutil
import tempfile
from pathlib import Path

# Files and directories that no build reads.
IGNORED = re.compile(r"\.git|\.\w+_cache|__pycache__|build(-.*)?|target|node_modules|raftsim-out|.*\.whl")


def cache_key(sources: Path, tools: str) -> str:
    """Returns a hash of the sources, and of a text that describes the compilers and their flags."""
    digest = hashlib.sha256(os.fsencode(tools))
    for directory, directories, files in os.walk(sources):
        directories[:] = sorted(name for name in directories
                                if not IGNORED.fullmatch(name) and not os.path.exists(f"{directory}/{name}/pyvenv.cfg"))
        for name in sorted(files):
            path = Path(directory, name)
            if not IGNORED.fullmatch(name) and os.access(path, os.R_OK) and path.is_file():
                digest.update(os.fsencode(f"{path.relative_to(sources)}\0{os.access(path, os.X_OK)}\0"))
                digest.update(hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def cache_directory() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "raftsim", "wheel")


def restore(key: str, directory: Path) -> Path | None:
    """Copies the wheel with this key into the directory, if the cache has it."""
    with contextlib.suppress(OSError):
        for wheel in (cache_directory() / key).glob("*.whl"):
            return Path(shutil.copy(wheel, directory))
    return None


def store(key: str, wheel: Path) -> None:
    """Replaces the cached wheel. The rename shows it only when it is complete. A cache that cannot be written only costs time."""
    cache = cache_directory()
    shutil.rmtree(cache, ignore_errors=True)
    with contextlib.suppress(OSError):
        cache.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=cache) as work:
            entry = Path(work, key)
            entry.mkdir()
            shutil.copy(wheel, entry)
            entry.rename(cache / key)
