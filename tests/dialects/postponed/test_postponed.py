"""Without its exemption, a scenario fails with a suppressed signature. With it, the node gets further, and is found then."""

import re
from pathlib import Path

import pytest

from support import ROOT

NAMES = ["brief-rollback", "lost-leadership", "released-lease", "replaced-lost-entry", "restored-entries", "unseen-candidate",
         "unseen-commit", "vote-before-append", "withdrawn-candidacy"]
POSTPONING = [name for table in ROOT.glob("sim/**/*.def") for name in re.findall(r'"([a-z-]+)", POSTPONED', table.read_text())]


def violation(sim, name):
    node = re.search(r"(?m)^node (.*)", Path(f"{name}.scn").read_text())[1]
    record = sim.json(f"replay {name}.scn --node {node}", None).records("scenario")[0]
    assert record["outcome"] in ("violation", "suspect")
    first = record["warnings"][0] if record["warnings"] else {"step": record["steps"], "signature": record["signature"]}
    return first["step"], first["signature"]


def test_each_exemption_that_postpones_has_a_scenario():
    assert sorted(POSTPONING) == NAMES


@pytest.mark.parametrize("name", NAMES)
def test_a_wrong_node_uses_the_exemption_and_is_found(sim, monkeypatch, name):
    suppressed = re.search(rf"(?ms)^{name}:.*?^  signatures:(.*?)$", sim.run("list exemptions").out)[1].split()
    late = violation(sim, name)
    monkeypatch.setenv("RAFTSIM_WITHOUT_EXEMPTION", name)
    early = violation(sim, name)
    assert early[1] in suppressed
    assert early != late and early[0] <= late[0]
