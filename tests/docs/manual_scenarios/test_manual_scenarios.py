import re

import pytest
from support import ROOT

PAGES = [*ROOT.glob("*.md"), *ROOT.glob("*/README.md"), *ROOT.glob("sdk/*/*.md"), *ROOT.glob("docs/*/*.md")]
SCENARIOS = dict(found for page in sorted(PAGES) for found in re.findall(r"(?ms)^```scn (\S+)\n(.*?)^```", page.read_text()))


def test_the_first_scenario_is_among_them():
    assert "expect lost" in SCENARIOS["cut-off.scn"]


@pytest.mark.parametrize("node", ["hosted:raft", "./template.so", "hosted:raft+unknown-commit"])
@pytest.mark.parametrize("name", SCENARIOS)
def test_a_scenario_runs_on_a_hosted_node(sim, name, node):
    (sim.work / name).write_text(SCENARIOS[name])
    machine = "".join(re.findall(r"(?m)^node raft(\+.*)", SCENARIOS[name]))
    status, expected = (1, "1 failed") if name.startswith("wrong-") else (0, "1 passed")
    if node == "./template.so" and "set check-quorum on" in SCENARIOS[name]:
        status, expected = 3, "needs check-quorum"  # The template lacks that feature.
    assert expected in sim.run(f"replay {name} --node {node}{machine}", status).text
