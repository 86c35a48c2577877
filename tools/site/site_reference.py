"""Writes the pages of the site that are not tracked: what the program prints, and the tables of adapters/. site.py uses it."""

import re
import subprocess
from pathlib import Path

DIRECTORY = "docs/generated"
# The lists with one row per line: their title, the heads of their columns, and a pattern with one group for each column.
TABLES = {
    "settings": ("Settings", "setting|default in scenarios|values|meaning", r"(\S+) +(\S+) +(\S+) +(.*)"),
    "faults": ("Faults", "fault|statement|random injection|effect", r"(\S+)  +(.+?)  +(.+?)  +(.*)"),
    "profiles": ("Profiles", "profile|runs", r"(\S+) +(.*)"),
    "checks": ("Checks", "check|section|needs|rule", r"(\S+) +((?:D )?\S+) +((?:level )?\S+) +(.*)"),
    "signatures": ("Signatures", "signature|message", r"(\S+) +(.*)"),
}
# The lists that consist of paragraphs and of sections with a heading.
TEXTS = {"values": "Values of settings", "flags": "Flags", "json": "JSON fields"}
# The lists that are shown as the terminal shows them.
VERBATIM = {"statements": "Statements", "variants": "Variants", "exemptions": "Exemptions", "choices": "Choices"}
ORDER = ["settings", "values", "statements", "faults", "choices", "profiles", "flags", "checks", "signatures", "variants",
         "exemptions", "json"]
FINDINGS = {"adapters/tables/bugs.tsv": "Bugs found", "adapters/tables/other-findings.tsv": "Other findings"}


def escape(text: str) -> str:
    """Returns Markdown for the program's text, in which only backquotes are markup."""
    parts = re.split(r"(`[^`]*`)", text)
    parts[::2] = [re.sub(r"([\\*_|\[\]{}#])", r"\\\1", part).replace("&", "&amp;").replace("<", "&lt;") for part in parts[::2]]
    return "".join(parts)


def table(heads: list[str], rows: list[list[str]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in [heads, ["---"] * len(heads), *rows])


def code(text: str) -> str:
    return f"```text\n{text.rstrip()}\n```\n"


def columns(text: str, heads: str, pattern: str) -> str:
    rows = []
    for line in text.splitlines():
        if not (row := re.fullmatch(pattern, line)):
            raise ValueError(f"the line does not have the columns {heads}: {line}")
        # A long list of alternatives may break at its bars.
        rows.append([f"`{row[1]}`", *(escape(cell).replace("\\|", "\\|<wbr>") for cell in row.groups()[1:])])
    return table(heads.split("|"), rows)


def sections(text: str, is_page: bool) -> str:
    """A paragraph that starts with "HEADING:" has indented items, or rows of a name and its meaning.

    Unless the text is a whole page, its headings are only bold, so that the search names the section that contains it.
    """
    blocks = []
    for block in text.strip("\n").split("\n\n"):
        first, _, rest = block.partition("\n")
        if not first.endswith(":") or not rest.startswith("  "):
            blocks.append(re.sub(r"\n(?=\w+: )", "<br>\n", escape(block)))
            continue
        blocks.append(f"## {escape(first[:-1])}" if is_page else f"**{escape(first[:-1])}**")
        rows = [re.fullmatch(r"  (\S.*?)  +(.*)", line) for line in rest.split("\n")]
        if rest.startswith("  - "):
            blocks.append(re.sub(r"(?m)^  - ", "- ", re.sub(r"\n {3,}", " ", escape(rest))))
        elif all(rows):
            blocks.append(table(["name", "meaning"], [[f"`{row[1]}`".replace(", ", "`, `"), escape(row[2])] for row in rows if row]))
        else:
            blocks.append(code(rest))
    return "\n\n".join(blocks) + "\n"


def program_pages(raftsim: Path) -> dict[str, str]:
    """Returns the text of each page by its path, in reading order."""

    def output(*arguments: str) -> str:
        return subprocess.run([raftsim.resolve(), *arguments], check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout

    def page(title: str, command: str, body: str) -> str:
        return f"# {title}\n\nThis page is the output of <code>raftsim {command}</code>.\n\n{body}"

    overview = output("--help")
    names = re.findall(r"(?m)^  ([a-z][a-z-]*)  ", overview) + re.findall(r"(?m)^Measure.*: (.*)", overview)[0].split(", ")
    helps = [f"## {name}\n\n{code(output(name, '--help'))}" for name in names]
    pages = {"commands": page("Commands and options", "COMMAND --help", "\n".join([code(overview), *helps]))}
    for topic in ORDER:
        text = output("list", topic)
        if topic in TABLES:
            title, body = TABLES[topic][0], columns(text, *TABLES[topic][1:])
        elif topic in TEXTS:
            title, body = TEXTS[topic], sections(text, is_page=True)
        else:
            title, body = VERBATIM[topic], code(text)
        if topic == "checks":
            body = re.sub(r"(?m)^\| `(\S+)`", r"| [`\1`](explain.md#\1)", body)
        pages[topic] = page(title, f"list {topic}", body)
    checks = [line.split()[0] for line in output("list", "checks").splitlines()]
    explanations = [f"## {check}\n\n{sections(output('explain', '-v', check).removeprefix(check), is_page=False)}" for check in checks]
    pages["explain"] = page("Rules and usual causes", "explain -v CHECK", "\n".join(explanations))
    return {f"{DIRECTORY}/{name}.md": text for name, text in pages.items()}


def page_of_command(command: str) -> str | None:
    """Returns the page, with an anchor, that shows the output of a command of the manual."""
    if (topic := re.fullmatch(r"raftsim list (\w+)", command)) and topic[1] in ORDER:
        return f"{DIRECTORY}/{topic[1]}.md"
    if name := re.fullmatch(r"raftsim (?:([a-z-]+) |COMMAND )?--help", command):
        return f"{DIRECTORY}/commands.md" + (f"#{name[1]}" if name[1] else "")
    return f"{DIRECTORY}/explain.md" if re.fullmatch(r"raftsim explain( [A-Z-]+)?", command) else None


def findings_page(title: str, source: Path) -> str:
    """Returns a table for each library. The columns are too many for a screen, so all but the version share a cell."""
    lines = source.read_text(encoding="utf-8").splitlines()
    heads, *rows = [line.split("\t") for line in lines if not line.startswith("#")]
    subject = "bug" if "bug" in heads else "behaviour"
    libraries: dict[str, list[list[str]]] = {}
    for cells in rows:
        row = dict(zip(heads, cells, strict=True))
        library, version, parts = row.pop("library"), row.pop("version"), [row.pop(subject)]
        for head, value in row.items():
            if head in ("reproduction", "scenarios") and value != "-":
                value = ", ".join(f"[{Path(path).name}](../{path})" for path in value.split(", "))
            parts.append(f"<small>**{head}:** {value}</small>")
        libraries.setdefault(library, []).append([version, "<br>".join(parts).replace("|", "\\|")])
    notes = "\n\n".join(line.removeprefix("# ") for line in lines if line.startswith("#"))
    tables = [f"## {library}\n\n{table(['version', subject], rows)}" for library, rows in libraries.items()]
    return "\n".join([f"# {title}\n\n{notes}\n", *tables])
