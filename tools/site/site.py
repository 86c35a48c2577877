#!/usr/bin/env python3
"""site.py RAFTSIM DIRECTORY - renders the manual with MkDocs; `./dev site` runs it.

The pages keep the paths that they have in the checkout, and site_reference.py adds those that are generated. Every source file
that a page links to gets a plain page below source/, so the site needs neither a repository nor a network.
"""

import html
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path
from urllib.parse import unquote

import site_reference

ROOT = Path(__file__).resolve().parents[2]
# The reading order. A page belongs to the first pattern that matches it.
CONTENTS = {
    "Guide": ["README.md", "docs/README.md", "docs/guide/*.md"],
    "Topics": ["docs/topics/*.md", "raft/README.md", "examples/README.md", "examples/*/README.md"],
    "SDKs": ["sdk/README.md", "sdk/*/README.md", "sdk/go/goroutines.md", "sdk/*/threads/README.md", "sdk/pipe-protocol.md"],
    "Templates": ["sdk/*/template/README.md", "sdk/*/*/template/README.md"],
    "Adapters": ["adapters/README.md", "adapters/*/README.md"],
    "Reference": ["scenarios/README.md", "docs/reference/*.md", "include/README.md"],
    "Exact rules": ["sim/node/*/README.md", "sim/cluster/*/README.md", "sim/check/rules/**/README.md", "sim/key_value/README.md",
                    "sim/linux/*/README.md", "sim/run/scenario/**/README.md", "sim/search/*/*.md", "sim/app/output/README.md",
                    "sim/base/os/confinement/README.md", "fuzz/README.md"],
    "Generated reference": [f"{site_reference.DIRECTORY}/*.md"],
    "Evidence": ["adapters/tables/*.md", "docs/evidence/*.md"],
    "Contributing": ["CONTRIBUTING.md", "ARCHITECTURE.md", "sim/README.md", "sim/*/README.md", "sim/check/properties/*/README.md",
                     "tests/README.md", "docs/contributing/*.md", "CHANGELOG.md"],
}
FENCE = re.compile(r"(?ms)^( *)```(\w*)[^\n]*\n(.*?)^ *```$")
# A link whose text may contain code, or else code.
INLINE = re.compile(r"(\[(?:[^\[\]`]|`[^`]*`)*\])\(([^)\s]+)\)|`([^`]+)`")
IMAGES = {".png", ".svg", ".jpg", ".gif"}
NOT_SOURCE = re.compile(r"\..*|target|build|node_modules|__pycache__|raftsim-out|.*\.(o|so)")
SOURCE_PAGE = """<!DOCTYPE html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>{name}</title>
<body style="font-family: sans-serif; margin: 1.5em"><p><a href="{home}">raftsim</a> / {name}</p><pre>{text}</pre></body></html>
"""


def relative(target: str, page: str) -> str:
    return os.path.relpath(target, os.path.dirname(page) or ".")


class Site:
    def __init__(self, pages: dict[str, str], directory: Path) -> None:
        self.pages, self.directory = pages, directory

    def write(self, name: str, content: bytes) -> None:
        (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
        (self.directory / name).write_bytes(content)

    def add_source(self, name: str) -> str:
        """Returns the path in the site. MkDocs and GitHub Pages omit names that start with a dot."""
        source, path = ROOT / name, "source/" + re.sub(r"(^|/)\.", r"\1_", name)
        if source.suffix in IMAGES:
            self.write(path, source.read_bytes())
            return path
        path += ".html"
        if source.is_dir():
            children = sorted(child.name for child in source.iterdir() if not NOT_SOURCE.fullmatch(child.name))
            text = "\n".join(f'<a href="{html.escape(relative(self.add_source(f"{name}/{child}"), path))}">{html.escape(child)}</a>'
                             for child in children)
        else:
            text = html.escape(source.read_text(encoding="utf-8", errors="replace"))
        self.write(path, SOURCE_PAGE.format(name=html.escape(name), home=relative("index.html", path), text=text).encode())
        return path

    def resolve(self, link: str, page: str) -> str:
        if re.match(r"[a-z]+:|#", link):
            return link
        path, mark, anchor = unquote(link).partition("#")
        name = os.path.normpath(os.path.join(os.path.dirname(page), path))
        for candidate in (name, f"{name}/README.md", re.sub(r"\.tsv$", ".md", name)):
            if candidate in self.pages:
                return relative(candidate, page) + mark + anchor
        if name.startswith(".." + os.sep) or not (ROOT / name).exists():
            raise ValueError(f"{page}: {link}: no such file")
        return relative(self.add_source(name), page)

    def convert_prose(self, text: str, page: str) -> str:
        def convert(match: re.Match[str]) -> str:
            if match[2]:
                return f"{match[1]}({self.resolve(match[2], page)})"
            generated = site_reference.page_of_command(match[3])
            # GitHub removes the backslash of a bar in a table, but MkDocs would show it.
            return f"[{match[0]}]({relative(generated, page)})" if generated else match[0].replace("\\|", "|")

        # MkDocs needs four spaces before the later paragraphs of a list item, and before a nested list.
        text = re.sub(r"(?m)(?:(?<=\n\n) {2,3}(?=\S)|^ {2,3}(?=- ))", "    ", text)
        # It also needs a blank line between a paragraph and a list, and after such a later paragraph.
        text = re.sub(r"(?m)^((?!- |\d+\. )\S.*\n|    \S.*\n)(?=- |\d+\. )", r"\1\n", text)
        return INLINE.sub(convert, text)

    def add_page(self, page: str) -> None:
        prose, *rest = FENCE.split(self.pages[page])
        text = self.convert_prose(prose, page)
        for indent, language, body, prose in zip(*(rest[i::4] for i in range(4))):
            # MkDocs knows neither fences in a list, nor further words after the language.
            text += "\n" + re.sub(rf"(?m)^{indent}", " " * 8, body) if indent else f"```{language}\n{body}```"
            text += self.convert_prose("\n" + prose, page)
        self.write(page, text.encode())


def collect(raftsim: Path) -> tuple[dict[str, str], dict[str, list[str]]]:
    """Returns the text of each page, and the pages of each part."""
    generated = site_reference.program_pages(raftsim)
    for name, title in site_reference.FINDINGS.items():
        generated[name.replace(".tsv", ".md")] = site_reference.findings_page(title, ROOT / name)
    pages: dict[str, str] = {}
    parts: dict[str, list[str]] = {part: [] for part in CONTENTS}
    for part, patterns in CONTENTS.items():
        for pattern in patterns:
            found = {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in sorted(ROOT.glob(pattern))}
            found |= {name: text for name, text in generated.items() if Path("/", name).match("/" + pattern)}
            parts[part] += [name for name in found if name not in pages]
            pages |= found
    return pages, parts


def label(page: str, text: str) -> str:
    """Returns the entry of a page in the menu. The titles of the templates are all alike."""
    if template := re.fullmatch(r"sdk/(.*)/template/README\.md", page):
        return "new-node " + template[1].replace("/", " --")
    title = "Introduction" if page == "README.md" else text.partition("\n")[0].lstrip("# ").replace("`", "")
    return f"{number[1]}. {title}" if (number := re.match(r"docs/guide/([0-9]+)-", page)) else title


def render(raftsim: Path, destination: Path) -> None:
    # MkDocs empties its destination.
    if destination.exists() and any(destination.iterdir()) and not (destination / "site.css").exists():
        raise ValueError(f"{destination} is neither empty nor an earlier site")
    pages, parts = collect(raftsim)
    with tempfile.TemporaryDirectory() as work:
        site = Site(pages, Path(work, "pages"))
        for page in pages:
            site.add_page(page)
        configuration = {
            "site_name": "raftsim",
            "docs_dir": "pages",
            "use_directory_urls": False,
            "theme": {"name": None, "custom_dir": str(ROOT / "tools/site/theme"), "static_templates": ["search.html"],
                      "search_index_only": True},
            "nav": [{part: [{label(page, pages[page]): page} for page in names]} for part, names in parts.items()],
        }
        Path(work, "mkdocs.yml").write_text(json.dumps(configuration), encoding="utf-8")  # JSON is valid YAML.
        subprocess.run(["mkdocs", "build", "--strict", "--site-dir", destination.resolve()], cwd=work, check=True)
    print(f"{len(pages)} pages are in {destination}. The search needs a server: "
          f"python3 -m http.server --bind 127.0.0.1 --directory {shlex.quote(str(destination))}")


def main() -> None:
    if len(sys.argv) != 3:
        print("usage: site.py RAFTSIM DIRECTORY", file=sys.stderr)
        sys.exit(2)
    try:
        render(Path(sys.argv[1]), Path(sys.argv[2]))
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        sys.exit(f"site.py: {error}")


if __name__ == "__main__":
    main()
