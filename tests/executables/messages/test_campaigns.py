"""Campaigns aim at votes, and a finding of the rules for messages shrinks, is kept, and can be known."""

import shlex

import pytest

from support.simulator import BUDGET_FACTOR

NODE = "--node sample/sample.server"


def test_a_finding_is_shrunk_kept_and_known(sim, template):
    correct = (sim.work / "sample/server.py").read_text()
    template("server.py", "self.log[first:] = entries\n            self.save()", "self.log[first:] = entries")
    campaign = f"run {NODE} --nodes 3 --seed 1 --profile calm --steps 60 --check all,promise-durable"
    finding = sim.json(campaign, 1).finding
    assert finding["signature"] == "promise-durable/acceptance-before-sync"
    scenario = shlex.quote(finding["scenario"])
    assert "reproduced the suspect of promise-durable" in sim.still_fails(f"{scenario} {NODE}").text
    sim.run(f"keep {scenario} {NODE} -o kept.scn")
    sim.run(f"replay kept.scn {NODE}", 3)
    (sim.work / "known.txt").write_text(f"{finding['signature']}@{finding['variant']} | It is being fixed.\n")
    assert "known: 1 x" in sim.run(f"{campaign} --known known.txt").out
    (sim.work / "sample/server.py").write_text(correct)
    assert "1 passed" in sim.run(f"replay kept.scn {NODE}").out


@pytest.mark.full
def test_rounds_bring_rivals_and_crash_voters(sim, template):
    missing = {"two candidates of one term", "crash just after a vote", "late reply in a later candidacy",
               "late reply in a later leadership"}
    for seed in range(1, 2 * BUDGET_FACTOR + 1):
        coverage = sim.json(f"run {NODE} --nodes 3 --seed {seed} --profile rounds --steps 1500").summary["sometimes"]
        missing -= {name for name, count in coverage.items() if count > 0}
        if not missing:
            break
    assert not missing
