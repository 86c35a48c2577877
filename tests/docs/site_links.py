"""site_links.py DIRECTORY - checks a rendered site: its links resolve, it loads nothing from a network, and no Markdown is left."""

import re
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote


class Page(HTMLParser):
    def __init__(self, path: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.links: list[tuple[str, str]] = []  # The tag and its address.
        self.prose = ""
        self.code_depth = 0
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.code_depth += tag in ("pre", "code", "script")
        self.anchors.update(value for name, value in attrs if name == "id" and value)
        self.links += [(tag, value) for name, value in attrs if name in ("href", "src") and value]

    def handle_endtag(self, tag: str) -> None:
        self.code_depth -= tag in ("pre", "code", "script")

    def handle_data(self, data: str) -> None:
        self.prose += "code" if self.code_depth else data


def main() -> int:
    root = Path(sys.argv[1]).resolve()
    pages = {path: Page(path) for path in root.rglob("*.html")}
    problems = []
    for path, page in pages.items():
        name = path.relative_to(root)
        for tag, link in set(page.links):
            file, _, anchor = map(unquote, link.partition("#"))
            target = (path.parent / file).resolve() if file else path
            if re.match(r"[a-z]+:|//", link):
                if tag != "a":
                    problems.append(f"{name}: {link}: needs a network")
            elif not target.exists() or not target.is_relative_to(root):
                problems.append(f"{name}: {link}: no such file")
            elif anchor and target in pages and anchor not in pages[target].anchors:
                problems.append(f"{name}: {link}: no such heading")
        problems += [f"{name}: unrendered Markdown: {text}" for text in re.findall(r"(?m)(?:```|\]\(|\|---|^ *- ).*", page.prose)]
    print(*problems, f"{len(pages)} pages, {len(problems)} problems", sep="\n")
    return 1 if problems or not pages else 0


if __name__ == "__main__":
    sys.exit(main())
