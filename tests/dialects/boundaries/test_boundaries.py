"""Each scenario breaks one condition of the exemptions in its line `# beyond:`, and must end with the signature in `# fails:`.

It must fail at its last statement and no earlier, so that a wider exemption lets it pass."""

import re
from pathlib import Path

import pytest

from support.simulator import Simulator

SCENARIOS = sorted(Path(__file__).parent.glob("*.scn"))

# These cases are part of a rule, and have no EXEMPTION row.
OUTSIDE_THE_TABLE = {
    "early-commit",       # postpone_if_early()
    "joint-election",     # election_decides_joint()
    "non-voter-request",  # is_request_of_non_voter()
    "own-vote-written",   # is_writing_own_vote()
    "removed-leader",     # check_step_down_handover()
    "trailing-no-ops",    # liveness_final_entry()
}


def field(scenario: Path, key: str) -> str:
    [value] = re.findall(rf"(?m)^{key} (.*)", scenario.read_text())
    return str(value)


def test_each_exemption_has_a_scenario_with_a_signature_that_it_suppresses(sim: Simulator) -> None:
    rows = dict(re.findall(r"(?ms)^([a-z-]+):.*?^  signatures:(.*?)$", sim.run("list exemptions").out))
    cases = {(name, field(scenario, "# fails:")) for scenario in SCENARIOS for name in field(scenario, "# beyond:").split()}
    assert {name for name, _ in cases} == set(rows) | OUTSIDE_THE_TABLE
    assert [(name, signature) for name, signature in cases if name in rows and signature not in rows[name].split()] == []


@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda path: path.stem)
def test_the_wrong_node_fails_at_the_last_statement(sim: Simulator, scenario: Path) -> None:
    assert int(field(scenario, "cluster")) >= 3
    [record] = sim.json(f"replay {scenario.name} --node {field(scenario, 'node')}", None).records("scenario")
    assert record.get("signature") == field(scenario, "# fails:")
    assert record["line"] == len(scenario.read_text().splitlines())
