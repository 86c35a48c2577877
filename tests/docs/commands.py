"""Runs the commands that Markdown pages show, and compares their exit status and output with the page.

In a fenced block, a line that starts with "$ " is a command; it continues on the next line after a "\\" or a "|". The lines
below it are its output, standard error included, in which "..." stands for omitted lines. A last line "[exit status 1]" shows
a status other than 0. A block "scn NAME" is a scenario file, which must pass and be formatted unless its name starts with
"wrong-".

The commands of a page run in one shell, in an empty directory, because users have only the installed program. For the pages of
IN_CHECKOUT, the directory looks like a built checkout. The scripts in stand-ins/ replace the few programs that a test cannot run.
"""

import argparse
import difflib
import os
import re
import shlex
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

import excerpt
from markdown import ROOT, all_pages, code_blocks, page_name, prose, read_lines

TEMPLATES = {str(page.relative_to(ROOT)): page.parts[-3] for page in sorted(ROOT.glob("sdk/*/template/README.md"))}
TEMPLATES["sdk/cpp/threads/template/README.md"] = "cpp --threads"
TEMPLATES["sdk/java/threads/template/README.md"] = "java --threads"
# Any other page with commands belongs to the group "manual".
GROUPS = {
    "introduction": ["README.md", "docs/guide/2-tutorial.md", "scenarios/README.md"],
    "templates": list(TEMPLATES),
    "servers": ["docs/guide/servers.md"],
    "fuzzing": ["docs/topics/fuzzing.md"],
    "adapters": ["adapters/etcd-raft/README.md", "adapters/libraft/README.md"],
}
IN_CHECKOUT = re.compile(r"[A-Z]+\.md|docs/(contributing|evidence)/.*|examples/README\.md")
# These pages begin in a subdirectory.
SETUP = {
    "examples/README.md": "mkdir mine && cd mine",
    **{page: f"raftsim new-node {language} mine && cd mine" for page, language in TEMPLATES.items()},
}
SOURCES = ["adapters", "examples", "fuzz", "include", "raft", "scenarios", "sdk", "sim"]
STAND_INS = Path(__file__).resolve().parent / "stand-ins"
# A campaign or a suite prints such a line every 30 seconds, so their number depends on the speed of the machine.
PROGRESS = re.compile(r"[0-9]+( of [0-9]+)? seeds(, [0-9]+/s|, [0-9.]+ s each)?(, [0-9]+ failed)?(, [0-9]+ s left)?|tests done: [0-9]+"
                      r"|(found [a-z-]+; )?(shrinking: [0-9]+ of [0-9]+ statements.*|recording the run)")


@dataclass
class Command:
    text: str
    line: int  # The output that the page shows is lines[line : line + len(shown)].
    indent: str = ""
    shown: list[str] = field(default_factory=list)
    status: int = 0


class PageError(Exception):
    """The arguments are a line number and a message."""


def parse(lines: list[str]) -> list[Command]:
    for number, line in enumerate(prose(lines), 1):
        if re.match(r"\s*\$ ", line):
            raise PageError(number, "a command outside a fenced block")
    commands: list[Command] = []
    for block in code_blocks(lines):
        body = [line.removeprefix(block.indent) for line in lines[block.start : block.end]]
        if len(body) > 0 and len(block.info) == 2 and block.info[0] == "scn":
            name = shlex.quote(block.info[1])
            commands.append(Command(f"printf '%s\\n' {shlex.join(body)} >{name}", block.start))
            if not name.startswith("wrong-"):
                commands.append(Command(f"raftsim replay --quiet {name} && raftsim fmt --check {name}", block.start))
        elif block.info == ["console"] or any(line.startswith("$ ") for line in body):
            if not body or not body[0].startswith("$ "):
                raise PageError(block.start, "the block does not start with a command")
            for number, line in enumerate(body, block.start + 1):
                if line.startswith("$ "):
                    commands.append(Command(line[2:], number, block.indent))
                elif commands[-1].line == number - 1 and commands[-1].text.endswith(("\\", "|")):
                    commands[-1].text += "\n" + line
                    commands[-1].line = number
                elif status := re.fullmatch(r"\[exit status ([0-9]+)\]", line):
                    commands[-1].status = int(status[1])
                elif commands[-1].status != 0:
                    raise PageError(number, "output after the exit status")
                else:
                    commands[-1].shown.append(line)
    return commands


def output_lines(text: str) -> list[str]:
    text = text.strip("\n")
    return [line.rstrip() for line in text.split("\n") if not PROGRESS.fullmatch(line)] if text else []


def execute(commands: list[Command], raftsim: Path, setup: str, in_checkout: bool) -> list[tuple[int, list[str]]]:
    """Returns the exit status and the output of each command."""
    with tempfile.TemporaryDirectory() as name:
        results, checkout = Path(name), Path(name, "raftsim")
        checkout.mkdir()
        (results / "bin").mkdir()
        (results / "bin/raftsim").symlink_to(raftsim)
        if in_checkout:
            (checkout / "build").mkdir()
            (checkout / "build/raftsim").symlink_to(raftsim)
            for directory in SOURCES:
                (checkout / directory).symlink_to(ROOT / directory)
        script = ["set -o pipefail", f"{{ {setup}; }} >/dev/null || exit"]
        for index, command in enumerate(commands):
            output = shlex.quote(f"{results}/{index}")
            script.append(f"eval {shlex.quote(command.text)} >{output} 2>&1; echo $? >{output}.status")
        path = os.pathsep.join([str(STAND_INS), str(results / "bin"), os.environ["PATH"]])
        subprocess.run(["bash", "-c", "\n".join(script)], cwd=checkout, env=os.environ | {"PATH": path},
                       stdin=subprocess.DEVNULL, check=False)
        outcomes = []
        for index, command in enumerate(commands):
            if not (results / f"{index}.status").exists():
                raise PageError(command.line, f"the shell exited before it finished: {command.text}")
            lines = output_lines((results / str(index)).read_text(encoding="utf-8", errors="replace"))
            outcomes.append((int((results / f"{index}.status").read_text()), lines))
        return outcomes


def check(page: Path, raftsim: Path, rewrite: bool) -> bool:
    name, lines = page_name(page), read_lines(page)
    commands = parse(lines)
    if not commands:
        raise PageError(1, "the page has no commands")
    passed = True
    edits: list[tuple[Command, list[str]]] = []
    outcomes = execute(commands, raftsim, SETUP.get(name, ":"), in_checkout=bool(IN_CHECKOUT.fullmatch(name)))
    for command, (status, output) in zip(commands, outcomes):
        place = f"{name}:{command.line}: {command.text}"
        if status != command.status:
            passed = False
            print(f"{place}: exit status {status}, but the page shows {command.status}", *output[-10:], sep="\n  ")
        elif not excerpt.matches(command.shown, output):
            updated = excerpt.update(command.shown, output)
            difference = list(difflib.unified_diff(command.shown, updated, n=1, lineterm=""))[2:]
            print(f"{place}: {'rewritten' if rewrite else 'the output differs'}", *difference, sep="\n  ")
            edits.append((command, updated))
            passed = passed and rewrite
    if rewrite and edits:
        if read_lines(page) != lines:
            raise PageError(1, "the page was edited while its commands ran; nothing is rewritten")
        for command, updated in reversed(edits):
            lines[command.line : command.line + len(command.shown)] = [(command.indent + line).rstrip() for line in updated]
        page.write_text("\n".join(lines), encoding="utf-8")
    print(f"{name}: {len(commands)} commands, {'passed' if passed else 'FAILED'}", flush=True)
    return passed


def select(name: str) -> list[Path]:
    if name in GROUPS:
        return [ROOT / page for page in GROUPS[name]]
    if name == "manual":
        grouped = [page for group in GROUPS for page in select(group)]
        return [page for page in all_pages()
                if page not in grouped and any(re.match(r"\s*(\$ |```scn )", line) for line in read_lines(page))]
    return [Path(name).resolve()]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("raftsim", type=Path)
    parser.add_argument("pages", nargs="*", metavar="page", help=f"a file, or a group: {', '.join(GROUPS)}, manual")
    parser.add_argument("--rewrite", action="store_true", help="update the shown output, but never an exit status")
    arguments = parser.parse_intermixed_args()
    names = arguments.pages or (["introduction", "manual", "servers"] if arguments.rewrite else ["introduction"])
    passed = True
    for page in [page for name in names for page in select(name)]:
        try:
            passed &= check(page, arguments.raftsim.resolve(), arguments.rewrite)
        except PageError as error:
            passed = False
            print(f"{page_name(page)}:{error.args[0]}: {error.args[1]}")
        except OSError as error:
            passed = False
            print(error)
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
