"""The tests that a node's header and a golden file stand for."""

import difflib
import itertools
import math
import re
import shlex
from pathlib import Path

import pytest

from . import ROOT
from .header import Campaign, Header
from .simulator import BUDGET_FACTOR, Simulator, meets

# A grep with the option -o among its arguments.
FRAGMENT = re.compile(r"""\b[ef]?grep(?:'[^']*'|"[^"]*"|[^'"|;&])*? (?:-[a-zA-Z]*o|--only)""")


def node_argument(path: Path) -> str:
    """A file without a patch may name a node of the program as its base, such as hosted:C01+tasks."""
    base = Header(path).fields["base"]
    return base if path.suffix == ".case" and base.startswith(("hosted:", "mutant:")) else f"./{path.stem}.so"


def measure(sim: Simulator, path: Path, campaign: Campaign, options: str) -> None:
    """Writes the mean number of seeds into the header. Twenty findings give it to about a fifth."""
    wanted, limit = 20, max(4 * BUDGET_FACTOR * campaign.seeds, 5000)
    seeds = [finding["seed"] for finding in itertools.islice(sim.findings(options, campaign.patterns, limit), wanted)]
    assert seeds, f"{limit} seeds have no finding {campaign.patterns}"
    mean = math.ceil((max(seeds) if len(seeds) == wanted else limit) / len(seeds))
    lines = path.read_text().split("\n")
    lines[campaign.line] = lines[campaign.line].replace(f" in 1 of {campaign.seeds} seeds", f" in 1 of {mean} seeds")
    path.write_text("\n".join(lines))


def check_campaign(path: Path, campaign: Campaign, sim: Simulator, pytestconfig: pytest.Config) -> None:
    options = f"--node {node_argument(path)} {campaign.options}"
    if campaign.verdict == "passes":
        sim.run(f"run {options} --seeds 1..{campaign.seeds} --no-shrink")
    elif pytestconfig.getoption("measure"):
        measure(sim, path, campaign, options)
    elif campaign.verdict == "fails":
        sim.search(options, campaign.patterns, campaign.seeds)
    else:
        sim.shrink(options, campaign.patterns, campaign.seeds)


def check_shrunk(path: Path, campaign: Campaign, number: int, sim: Simulator, pytestconfig: pytest.Config) -> None:
    """Replays the scenario that stands beside the search of a rule, so that the rule is tested whatever the seeds do."""
    scenario = path.parent / "shrunk" / f"{path.stem}{f'-{number}' if number > 1 else ''}.scn"
    node = f"--node {node_argument(path)}"

    def reproduces() -> bool:
        result = sim.json(f"replay {shlex.quote(str(scenario))} {node} --expect pass", None)
        return any(record.get("signature") and meets(record, campaign.patterns) for record in result.records("scenario"))

    if scenario.exists() and reproduces():
        return
    if not pytestconfig.getoption("rewrite"):
        pytest.fail(f"{scenario} does not show {campaign.patterns}. If this is intended, run: pytest --rewrite {path}", pytrace=False)
    text = (sim.work / sim.shrink(f"{node} {campaign.options}", campaign.patterns, campaign.seeds)).read_text()
    scenario.parent.mkdir(exist_ok=True)
    scenario.write_text(re.sub(r"(?m)^(#|node |$).*\n| +# .*", "", text))
    assert reproduces()


def without_circumstances(text: str, work: Path) -> str:
    """Replaces what depends on the machine: directories, and the real time at the end of a line. The version of a kept test goes too."""
    text = re.sub(r'(?m)^(kept ".*" by )\S+', r"\1$VERSION", text)
    text = text.replace(str(work), "$PWD").replace(str(ROOT), "$ROOT")
    return re.sub(r"(?m)(?:(?<=, )|(?<=\())\d+\.\d+ s(?=\)?$)", "... s", text)


def check_golden(path: Path, sim: Simulator, pytestconfig: pytest.Config) -> None:
    """Runs the commands of a golden file. Rewriting never changes an exit status, so it cannot turn a failure into a pass."""
    expected = path.read_text()
    actual, *blocks = re.split(r"(?m)^(?=\$ |## )", expected)
    assert actual.strip() and "\n$ " in expected, f"{path}: expected its purpose, and then commands after '$ '"
    for block in blocks:
        if block.startswith("$ "):
            command = block[2:].partition("\n")[0]
            assert not FRAGMENT.search(command), f"{path}: grep -o keeps only a fragment; use paragraph (tests/README.md): {command}"
            status = re.search(r"\n\[exit status (\d+)\]\n*\Z", block)
            output = sim.shell(f'. "$ROOT/tests/support/lib.sh"; exec 2>&1; {command}', int(status[1]) if status else 0).out
            lines = [f"$ {command}", without_circumstances(output, sim.work).rstrip("\n"), status[0].strip() if status else ""]
            block = "\n".join(filter(None, lines)) + block[len(block.rstrip("\n")):]
        actual += block
    if actual != expected and pytestconfig.getoption("rewrite"):
        path.write_text(actual)
    elif actual != expected:
        difference = difflib.unified_diff(expected.splitlines(), actual.splitlines(), str(path), "the output", lineterm="")
        pytest.fail("\n".join([*difference, f"If this is intended, run: pytest --rewrite {path}"]), pytrace=False)
