"""Chooses the part of the matrix that one run tests: a sample that is drawn from a seed."""
import argparse
import hashlib
import random
import shutil
import subprocess

from program import ROOT, Program


def seed_of_commit(program: Program) -> int:
    """In a tree without git, the id of the build takes the place of the commit."""
    name = ""
    if (ROOT / ".git").exists() and shutil.which("git"):
        name = subprocess.run(["git", "-c", "safe.directory=*", "rev-parse", "--verify", "--quiet", "HEAD"],
                              cwd=ROOT, capture_output=True, text=True).stdout
    name = name or hashlib.sha256(program.run("--version").stdout.encode()).hexdigest()
    return int(name[:7], 16)


def shuffled[T](items: list[T], options: argparse.Namespace) -> list[T]:
    """Without --sample, the order stays. A slice up to `options.sample` is therefore the sample, or else all items."""
    return random.Random(options.seed).sample(items, len(items)) if options.sample else items
