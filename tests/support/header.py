"""Reads the header of a node's file, NAME.patch or NAME.case."""

import re
from dataclasses import dataclass
from pathlib import Path

SUFFIXES = (".patch", ".case")
OPTIONS = r"(?: with (?P<options>.+))?"
FINDING = r"(?P<patterns>\S.*?) in 1 of (?P<seeds>[1-9]\d*) seeds" + OPTIONS
CAMPAIGNS = {"fails": FINDING, "shrinks": FINDING, "passes": r"(?P<seeds>[1-9]\d*) seeds" + OPTIONS}


@dataclass
class Campaign:
    """A line of the header that states the verdict of a campaign."""

    line: int  # Counted from 0.
    verdict: str
    is_full: bool
    seeds: int
    options: str
    patterns: str = ""


class Header:
    def __init__(self, path: Path) -> None:
        self.fields: dict[str, str] = {}
        self.campaigns: list[Campaign] = []
        lines = re.split(r"^(?:---|diff) ", path.read_text(), maxsplit=1, flags=re.MULTILINE)[0].splitlines()
        if "" not in lines[1:]:
            raise ValueError(f"{path}: expected the purpose of the node, and then an empty line")
        for number in range(lines.index(""), len(lines)):
            key, _, value = lines[number].partition(": ")
            verdict = key.removesuffix(" (full)")
            if verdict in CAMPAIGNS and (match := re.fullmatch(CAMPAIGNS[verdict], value)):
                parts = match.groupdict("")
                self.campaigns.append(Campaign(number, verdict, verdict != key, int(parts.pop("seeds")), **parts))
            elif key in ("base", "cause", "cflags", "verdict") and key not in self.fields:
                self.fields[key] = value
            elif key:
                raise ValueError(f"{path}:{number + 1}: not a line of a header (tests/README.md): {lines[number]}")
        if "base" not in self.fields or not (self.campaigns or "verdict" in self.fields):
            raise ValueError(f"{path}: expected a line 'base:', and one of 'fails:', 'shrinks:', 'passes:' and 'verdict:'")
