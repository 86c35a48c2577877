"""A campaign continues the shrunk scenario of a finding that has a witness."""

import pytest

from support.simulator import Simulator


def command_with_witness(sim: Simulator, options: str, check: str, mean: int = 30) -> str:
    finding = sim.search(options, lambda found: found.get("check") == check and found.get("witness"), mean)
    return f"run {options} --seed {finding['seed']} --out shrunk"


@pytest.mark.parametrize("options, warning, outcome", [
    ("--node hosted:C15 --level 2", "commit-quorum", "state-machine-safety"),
    ("--node hosted:E01 --machine kv", "leader-completeness", "state-machine-safety"),
    ("--node hosted:RD01", "read-quorum", "linearizable-reads"),
])
def test_a_continuation_harms_only_the_wrong_node(sim: Simulator, options: str, warning: str, outcome: str) -> None:
    finding = sim.json(command_with_witness(sim, f"{options} --nodes 3", warning), 1).finding
    assert finding["confirmed"]
    assert finding["check"] == warning
    assert f'kept "{warning}/' in finding["scenario_text"]
    report = (sim.work / finding["report"]).read_text()
    assert "confirmed: in a continued run" in report
    assert "<h2>Harm" in report

    (sim.work / "continued.scn").write_text(finding["continuation"])
    assert f"reproduced the expected violation of {outcome}" in sim.run("replay continued.scn").out
    sim.run("replay continued.scn --node hosted:raft --expect pass")


def test_a_continuation_lets_a_lease_end_before_it_forces_an_election(sim: Simulator) -> None:
    finding = sim.json(command_with_witness(sim, "--node hosted:C15 --level 2 --nodes 3", "commit-quorum"), 1).finding
    added = finding["continuation"].split("The continuation begins here.")[1]
    assert any(line.startswith("after ") for line in added.splitlines())


def test_a_continuation_without_harm_is_not_mentioned(sim: Simulator) -> None:
    command = command_with_witness(sim, "--node ./appoints.so --nodes 3", "election-safety", mean=1000)
    out = sim.run(command, 1).out
    assert "unconfirmed consequence: " in out
    assert "no harm" not in out and "continued" not in out
    finding = sim.json(command, 1).finding
    assert (finding["confirmed"], finding["harm"], finding["continuation"]) == (False, None, None)


@pytest.mark.parametrize("option", ["--no-shrink", "--check commit-quorum"])
def test_without_a_scenario_or_a_judge_the_consequence_stays_unconfirmed(sim: Simulator, option: str) -> None:
    command = command_with_witness(sim, "--node hosted:C15 --nodes 3", "commit-quorum")
    assert "  unconfirmed consequence: " in sim.run(f"{command} {option}", 1).out
