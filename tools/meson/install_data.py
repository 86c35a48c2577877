#!/usr/bin/env python3
"""install_data.py DIRECTORY - installs the manual, scenarios, examples, SDKs and adapters; `meson install` runs it.

DIRECTORY gets the layout of the checkout, and every file that a page links to, so relative links work unchanged.
"""

import os
import re
import shutil
import sys
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parents[2]
CONTENTS = ["README.md", "LICENSE", "docs", "scenarios", "examples", "adapters", "sdk", "include", "raft"]
OMITTED = re.compile(r"\..*|meson\.build|tests|target|build|__pycache__|raftsim-out|.*\.(o|so|egg-info)|"
                     r"(test|test_lib|store|embedding|adapter|findings|listed|version)\.sh")
LINK = re.compile(r"""(?:\]\(<?|^ *\[[^\]^]+\]: +<?|\b(?:href|src)=")([^)>"\s#]+)""", re.MULTILINE)


def install(source: Path, staging: Path, done: set[Path]) -> None:
    source = source.resolve()
    if source in done or ROOT not in source.parents or not source.exists():
        return
    done.add(source)
    target = staging / source.relative_to(ROOT)
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_dir():
        target.mkdir(exist_ok=True)
        for child in source.iterdir():
            if not OMITTED.fullmatch(child.name) or child.match("template/tests") or child.match("template/test.sh"):
                install(child, staging, done)
        return
    shutil.copyfile(source, target)
    target.chmod(0o755 if os.access(source, os.X_OK) else 0o644)
    if source.suffix == ".md":
        for link in LINK.findall(source.read_text(encoding="utf-8")):
            install(source.parent / unquote(link), staging, done)


def main() -> None:
    os.umask(0o022)
    done: set[Path] = set()
    staging = Path(os.environ.get("DESTDIR", "") + sys.argv[-1])
    for name in CONTENTS:
        install(ROOT / name, staging, done)


if __name__ == "__main__":
    main()
