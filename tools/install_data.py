#!/usr/bin/env python3
"""install_data.py [--relocatable] DIRECTORY - installs the manual, scenarios, examples, SDKs and adapters; `meson install` runs it.

DIRECTORY gets the layout of the checkout, and every file that a page links to or uses in a command, so relative links work
unchanged. The pages show commands for the root of a built checkout. They are rewritten for the installed program, so that they
work in any writable directory. With --relocatable they name DIRECTORY by a variable, and each page says how to set it.
"""

import os
import re
import shlex
import shutil
import sys
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parents[1]
CONTENTS = ["README.md", "LICENSE", "docs", "scenarios", "examples", "adapters", "sdk", "include", "raft"]
OMITTED = re.compile(r"\..*|meson\.build|tests|target|build|__pycache__|raftsim-out|.*\.(o|so|egg-info)|"
                     r"(test|test_lib|store|embedding|adapter|findings|listed|version)\.sh")
# The commands of these pages need a checkout, or run in a project that `raftsim new-node` has created.
VERBATIM = re.compile(r"ARCHITECTURE\.md|CHANGELOG\.md|CONTRIBUTING\.md|"
                      r"docs/(guide/1-install|evidence/\w+|maintainers|contributing/recipes|topics/fuzzing)\.md|sdk/[\w/]+/template/README\.md")

LINK = re.compile(r"""(?:\]\(<?|^ *\[[^\]^]+\]: +<?|\b(?:href|src)=")([^)>"\s#]+)""", re.MULTILINE)
CODE = re.compile(r"^( *)```(\w*)[^\n]*\n(.*?)^ *```$|`([^`]+)`", re.MULTILINE | re.DOTALL)
PATH = re.compile(r"(?:(?<=-I)|(?<![\w./-]))(?:\.\./)?((?:adapters|examples|fuzz|include|raft|scenarios|sdk|sim)/[\w./*\[\]-]+)")
# Without a slash, these words name a directory only in these positions.
BARE_PATH = re.compile(r"(?:(?<=-I)(?:\.\./)?|(?<=raftsim replay )|(?<=raftsim report ))(include|scenarios)/?(?![\w./-])")
VARIABLE = '"$share"'
VARIABLE_NOTE = """For the commands of this page, first run `share=$(raftsim list paths | sed -n 's,^manual *\\(.*\\)/docs$,\\1,p')`."""


class Installer:
    def __init__(self, directory: str, staging: Path) -> None:
        """`directory` is a word of the shell."""
        self.directory, self.staging = directory, staging
        self.done: set[Path] = set()

    def install(self, source: Path) -> None:
        source = source.resolve()
        if source in self.done or ROOT not in source.parents or not source.exists():
            return
        self.done.add(source)
        name = source.relative_to(ROOT)
        target = self.staging / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            target.mkdir(exist_ok=True)
            for child in source.iterdir():
                if not OMITTED.fullmatch(child.name) or child.match("template/tests") or child.match("template/test.sh"):
                    self.install(child)
        elif source.suffix == ".md":
            text = source.read_text(encoding="utf-8")
            target.write_text(text if VERBATIM.fullmatch(str(name)) else self.rewrite_page(text), encoding="utf-8")
            for link in LINK.findall(text):
                self.install(source.parent / unquote(link))
        else:
            shutil.copyfile(source, target)
            target.chmod(0o755 if os.access(source, os.X_OK) else 0o644)

    def rewrite_page(self, text: str) -> str:
        text = CODE.sub(self.rewrite_code, text)
        return text.replace("\n", f"\n\n{VARIABLE_NOTE}\n", 1) if VARIABLE in text else text

    def rewrite_path(self, match: re.Match[str]) -> str:
        sources = list(ROOT.glob(match[1]))
        for source in sources:
            self.install(source)
        return f"{self.directory}/{match[1]}" if sources else match[0]

    def rewrite_commands(self, text: str) -> str:
        text = re.sub(r"(\.\./)?\bbuild/raftsim\b", "raftsim", text)
        text = re.sub(r"\./dev run *(#.*)?$", 'raftsim run --seeds 1..20000 --nodes 1..7 -j "$(nproc)"', text, flags=re.MULTILINE)
        text = text.replace("./dev run", "raftsim run").replace("./dev play", "raftsim report --play")
        text = text.replace("./dev adapter", "raftsim adapters build").replace("pip install ./sdk/", "pip install sdk/")
        return PATH.sub(self.rewrite_path, BARE_PATH.sub(self.rewrite_path, text))

    def rewrite_code(self, match: re.Match[str]) -> str:
        indent, language, body, inline = match.groups()
        if inline is not None:
            is_command = re.match(r"(build/raftsim|raftsim|cc|\./dev adapter|\./dev play) ", inline)
            return f"`{self.rewrite_commands(inline)}`" if is_command else match[0]
        if language not in ("console", "sh"):
            return match[0]
        # The remaining commands of ./dev have no equivalent. They move, without their output, into a note after the block.
        checkout_only = re.compile(r"^ *\$ (\./dev[^#\n]*).*\n(?:(?! *\$ ).*\n)*", re.MULTILINE)
        body = self.rewrite_commands(body)
        commands = ", ".join(f"`{command.strip()}`" for command in checkout_only.findall(body))
        body = checkout_only.sub("", body)
        block = f"{indent}```{language}\n{body}{indent}```" if body else ""
        note = f"{indent}Only in a source checkout: {commands}." if commands else ""
        return "\n\n".join(part for part in (block, note) if part)


def main() -> None:
    directory = Path(sys.argv[-1])
    os.umask(0o022)
    word = VARIABLE if sys.argv[1] == "--relocatable" else shlex.quote(str(directory))
    installer = Installer(word, Path(os.environ.get("DESTDIR", "") + str(directory)))
    for name in CONTENTS:
        installer.install(ROOT / name)


if __name__ == "__main__":
    main()
