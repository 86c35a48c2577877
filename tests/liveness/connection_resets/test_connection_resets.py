"""The default campaign finds a node that mishandles a reset."""

import re


def test_the_shrunk_scenario_names_the_fault_and_has_a_report(sim):
    scenario = sim.shrink("--node ./gives_up.so", "*refused*", 2)
    assert re.search(r"(?m)^(at [0-9a-z.]*:? )?disconnect", scenario.read_text())
    assert "connection resets" in scenario.read_text()
    [report] = scenario.parent.glob("*.html")
    assert report.stat().st_size > 0


def test_a_scenario_can_delay_a_reset(sim):
    (sim.work / "late.scn").write_text("elect n1\nat 1s crash n3\ndelay disconnect n1 until 1080ms\nrun 100ms\n")
    sim.run("replay late.scn --node ./resends.so --export actions.scn")
    assert "at 1080ms disconnect n1 from n3" in (sim.work / "actions.scn").read_text()
