"""The default campaign finds a node that mishandles a shutdown."""

import re


def test_the_shrunk_scenario_names_the_fault_and_has_a_report(sim):
    scenario = sim.shrink("--node ./commits_all.so", "state-machine-safety/*", 7)
    assert re.search(r"(?m)^(at [0-9a-z.]*:? )?shutdown", scenario.read_text())
    assert "clean shutdowns" in scenario.read_text()
    [report] = scenario.parent.glob("*.html")
    assert report.stat().st_size > 0
