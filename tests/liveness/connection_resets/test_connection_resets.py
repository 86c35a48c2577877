"""The default campaign finds a node that mishandles a reset."""

import re


def test_the_shrunk_scenario_names_the_fault_and_has_a_report(sim):
    scenario = sim.shrink("--node ./gives_up.so", "*refused*", 2)
    assert re.search(r"(?m)^(at [0-9a-z.]*:? )?disconnect", scenario.read_text())
    assert "connection resets" in scenario.read_text()
    [report] = scenario.parent.glob("*.html")
    assert report.stat().st_size > 0
