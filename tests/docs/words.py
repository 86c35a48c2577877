"""words.py [DIRECTORY] - checks the length of every Markdown page against its budget in tests/docs/budgets.txt.

A word is what `wc -w` counts, in code blocks too. Only the bars of a table and the rule below its head are left out.
"""

import re
import sys
from pathlib import Path

from markdown import ROOT, all_pages, prose, read_lines

TOTAL_MAX = 50_000
README_MAX = 700
BUDGETS = "tests/docs/budgets.txt"


def count(page: Path) -> int:
    lines = read_lines(page)
    words = 0
    for line, text in zip(lines, prose(lines)):
        if not text.lstrip().startswith("|"):
            words += len(line.split())
        elif not re.fullmatch(r"[ |:-]+", line):
            words += len(re.sub(r"(?<!\\)\|", " ", line).split())
    return words


def read_budgets(root: Path) -> dict[str, int]:
    budgets: dict[str, int] = {}
    for number, line in enumerate(read_lines(root / BUDGETS), 1):
        if not line or line.startswith("#"):
            continue
        row = re.fullmatch(r" *([0-9]+) +(\S+)", line)
        if not row or row[2] in budgets:
            sys.exit(f"{BUDGETS}:{number}: expected a number, and a page that has no other budget")
        budgets[row[2]] = int(row[1])
    return budgets


def main() -> int:
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT
    budgets = read_budgets(root)
    counts = {str(page.relative_to(root)): count(page) for page in all_pages(root) if page != root / "CHANGELOG.md"}
    problems = [f"{name}: has a budget, but does not exist" for name in budgets if name not in counts]
    for name, words in counts.items():
        if name not in budgets:
            problems.append(f"{name}: {words} words, but no budget in {BUDGETS}")
        elif words > budgets[name]:
            problems.append(f"{name}: {words} words, but its budget is {budgets[name]}")
    if budgets.get("README.md", 0) > README_MAX:
        problems.append(f"{BUDGETS}: the budget of README.md is above {README_MAX}")
    if sum(budgets.values()) > TOTAL_MAX:
        problems.append(f"{BUDGETS}: the budgets add up to more than {TOTAL_MAX}")
    print(*problems, f"{len(counts)} pages, {sum(counts.values())} words, budgets of {sum(budgets.values())}", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
