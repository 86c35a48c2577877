import re

import pytest
from support import ROOT

PAGES = [*ROOT.glob("*.md"), *ROOT.glob("*/README.md"), *ROOT.glob("sdk/*/*.md"), *ROOT.glob("docs/*/*.md"), *ROOT.glob("sim/**/*.md")]
SCENARIOS = dict(found for page in sorted(PAGES) for found in re.findall(r"(?ms)^```scn (\S+)\n(.*?)^```", page.read_text()))
TEMPLATE_LACKS = {"set check-quorum on": "check-quorum", "read ": "reads", "add ": "membership", "transfer ": "leadership transfers"}


def test_the_first_scenario_is_among_them():
    assert "expect lost" in SCENARIOS["cut-off.scn"]


@pytest.mark.parametrize("node", ["hosted:raft", "./template.so", "hosted:raft+unknown-commit"])
@pytest.mark.parametrize("name", SCENARIOS)
def test_a_scenario_runs_on_a_hosted_node(sim, name, node):
    (sim.work / name).write_text(SCENARIOS[name])
    machine = "".join(re.findall(r"(?m)^node raft(\+.*)", SCENARIOS[name]))
    status, expected = (1, "1 failed") if name.startswith("wrong-") else (0, "1 passed")
    for statement, feature in TEMPLATE_LACKS.items() if node == "./template.so" else ():
        if re.search(f"(?m)^{statement}", SCENARIOS[name]):
            status, expected = 3, f"needs {feature}"
    assert expected in sim.run(f"replay {name} --node {node}{machine}", status).text


@pytest.mark.parametrize("nodes", ["n2", "{n2 leader}", "all"])
@pytest.mark.parametrize("table, clause", [("action", ""), ("condition", "expect "), ("condition", "run until not ")])
def test_the_tables_of_the_cookbook_are_statements(sim, table, clause, nodes):
    rows = (ROOT / "scenarios/README.md").read_text().split(f"\n| {table} |")[1].split("\n\n")[0]
    forms = re.findall("`(.*?)`", "".join(re.findall(r"(?m)^\| (.*?) \|", rows)))
    assert len(forms) > 20
    text = "\n".join(clause + re.sub(r"[\[\]]", "", form) for form in forms)
    text = text.replace("NODES", nodes).replace("NODE", "n1").replace("COMMANDS", '"x=1" "x=2"')
    requests = 'propose n1 "x=1".."x=2"\nread n1 r1\n' if clause else ""
    (sim.work / "table.scn").write_text(f"spare n4\n{requests}{text}\n")
    sim.run("fmt table.scn")
