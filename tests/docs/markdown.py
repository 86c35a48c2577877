"""Finds the Markdown pages of the project and their fenced code blocks."""

import os
import re
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NOT_SOURCE = re.compile(r"\.git|\.pytest_cache|build(-.*)?|node_modules|raftsim-out|released|target")


@dataclass
class Block:
    """The lines between two fences are lines[start:end] of the page, each after `indent`."""

    info: list[str]
    indent: str
    start: int
    end: int


def all_pages(root: Path = ROOT) -> list[Path]:
    pages: list[Path] = []
    for directory, children, files in os.walk(root):
        # Below debian/ are the staging directories of the packages.
        is_staging = Path(directory) == root / "debian"
        children[:] = [name for name in children if not is_staging and not NOT_SOURCE.fullmatch(name)]
        pages += [Path(directory, name) for name in files if name.endswith(".md")]
    return sorted(pages)


def page_name(page: Path) -> str:
    return str(page.relative_to(ROOT) if page.is_relative_to(ROOT) else page)


def read_lines(page: Path) -> list[str]:
    return page.read_text(encoding="utf-8").split("\n")


def code_blocks(lines: list[str]) -> list[Block]:
    """A block without a closing fence extends to the end of the page."""
    blocks: list[Block] = []
    fence = ""
    for index, line in enumerate(lines):
        if fence and re.fullmatch(rf" *{fence}+ *", line):
            blocks[-1].end, fence = index, ""
        elif not fence and (opening := re.fullmatch(r"( *)(```+|~~~+)([^`]*)", line)):
            fence = opening[2]
            blocks.append(Block(opening[3].split(), opening[1], index + 1, len(lines)))
    return blocks


def prose(lines: list[str]) -> list[str]:
    """Returns the lines with all code blocks blanked, so that line numbers stay valid."""
    result = list(lines)
    for block in code_blocks(lines):
        for index in range(block.start - 1, min(block.end + 1, len(lines))):
            result[index] = ""
    return result
