"""words.py [DIRECTORY] - checks the length of the README, and prints that of all Markdown pages together.

A word is what `wc -w` counts, in code blocks too. Only the bars of a table and the rule below its head are left out.
"""

import re
import sys
from pathlib import Path

from markdown import ROOT, all_pages, prose, read_lines

README_MAX = 800


def count(page: Path) -> int:
    lines = read_lines(page)
    words = 0
    for line, text in zip(lines, prose(lines)):
        if not text.lstrip().startswith("|"):
            words += len(line.split())
        elif not re.fullmatch(r"[ |:-]+", line):
            words += len(re.sub(r"(?<!\\)\|", " ", line).split())
    return words


def main() -> int:
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT
    counts = {str(page.relative_to(root)): count(page) for page in all_pages(root) if page != root / "CHANGELOG.md"}
    total = sum(counts.values())
    readme = counts["README.md"]
    problems = [f"README.md: {readme} words, but its budget is {README_MAX}"] if readme > README_MAX else []
    print(*problems, f"{len(counts)} pages, {total} words", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
