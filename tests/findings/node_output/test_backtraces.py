"""faulty.patch gives its three frames the lines 1001 or 1002, 2001 and 3001."""

import html
import re
from pathlib import Path

import pytest

from support.simulator import Simulator

FRAMES = r"(?s)in inner at node\.c:100[12]\n +inlined into \S*put\S* at node\.c:2001\n.* in propose at node\.c:3001"
CAMPAIGN = "run --node ./faulty.so --profile calm --nodes 1 --steps 100 --seeds 1..5 -j 1"


@pytest.fixture(autouse=True, params=["PANICS", "CRASHES"])
def failure(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(request.param, "1")


def test_every_format_has_the_source_lines_and_the_log(sim: Simulator) -> None:
    texts = [sim.run(f"{CAMPAIGN} --junit junit.xml", 1).out, sim.run("replay propose.scn --node ./faulty.so", 1).out]
    texts += [html.unescape(path.read_text()) for path in (Path("junit.xml"), next(Path("raftsim-out").glob("*.html")))]
    finding = sim.json(f"{CAMPAIGN} --no-shrink", 1).finding
    for text in [*texts, "\n".join(finding["backtrace"] + finding["log_lines"])]:
        assert re.search(FRAMES, text)
        assert re.search(r"step \d+, n1: elected in term 1", text)


def test_functions_have_their_names_without_addr2line(sim: Simulator) -> None:
    out = sim.shell('program=$(command -v raftsim); PATH=. "$program" replay propose.scn --node ./faulty.so', 1).out
    assert re.search(r"\) in store::put\n.*\) in propose\n", out)


def test_a_stripped_function_does_not_get_the_name_of_its_neighbour(sim: Simulator) -> None:
    out = sim.run(f"replay propose.scn --node {sim.build('faulty', cflags='-s')}", 1).out
    assert re.search(r"\) in store::put\n +faulty\.so\(\+0x\w+\)\n", out)
