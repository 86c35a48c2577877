"""words.py [DIRECTORY] - checks the length of the README, and prints that of all Markdown pages, and of the manual.

A word is what `wc -w` counts, in code blocks too. Only the bars of a table and the rule below its head are left out.
The manual is the pages for users, and only its prose counts.
"""

import re
import sys
from pathlib import Path

from markdown import ROOT, all_pages, prose, read_lines

README_MAX = 800
MANUAL = ["README.md", "docs/README.md", "docs/guide/*.md", "docs/topics/*.md", "docs/reference/*.md", "docs/evidence/*.md",
          "scenarios/README.md", "adapters/README.md"]


def count(lines: list[str]) -> int:
    words = 0
    for line, text in zip(lines, prose(lines)):
        if not text.lstrip().startswith("|"):
            words += len(line.split())
        elif not re.fullmatch(r"[ |:-]+", line):
            words += len(re.sub(r"(?<!\\)\|", " ", line).split())
    return words


def main() -> int:
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT
    counts = {str(page.relative_to(root)): count(read_lines(page)) for page in all_pages(root) if page != root / "CHANGELOG.md"}
    total = sum(counts.values())
    readme = counts["README.md"]
    problems = [f"README.md: {readme} words, but its budget is {README_MAX}"] if readme > README_MAX else []
    manual = [count(prose(read_lines(page))) for pattern in MANUAL for page in root.glob(pattern)]
    print(*problems, f"{len(counts)} pages, {total} words", f"the manual: {len(manual)} pages, {sum(manual)} words of prose", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
