"""A finding ends with commands, which work as they are printed."""

import re

import pytest

SIGNATURE = "commit-quorum/old-term-entry"


@pytest.fixture
def failing_run(sim):
    options = "--node hosted:C01 --nodes 3 --profile split --steps 500 --set batch-max=1 --check all,commit-quorum"
    return f"run {options} --seed {sim.search(options, SIGNATURE, mean=6)['seed']}"


def command(label, text):
    return re.search(rf"(?m)^  {label}: +(.+)", text)[1]


def test_a_finding_has_its_cause_and_ends_with_its_commands(sim, failing_run):
    out = sim.run(failing_run, 1).out
    assert "  usual cause: The leader commits by counting copies" in out
    assert "--known" not in out
    assert re.search(r"(?m)^not checked: .*some optional rules, \d+ kinds? of disk fault.* \(see -v\)$", out)
    assert re.search(r"\n  reproduce: .+\n  trace: .+\n  explain: .+\n  keep: .+\n\n", out)
    assert SIGNATURE in sim.shell(command("explain", out)).out


def test_a_finding_names_the_source_of_its_scenario_and_offers_to_trace_and_keep_it(sim, failing_run):
    out = sim.run(failing_run, 1).out
    source = re.compile("# Shrunk from .*")
    assert not source.search(out)
    verbose = sim.run(f"{failing_run} -v", 1).out
    assert source.findall(verbose) == source.findall((sim.work / command("scenario", out)).read_text())
    assert "reproduced the suspect" in sim.shell(command("trace", out), 3).out
    keep = command("keep", out)
    assert re.search(r" keep raftsim-out/.*\.scn$", keep)
    sim.shell(keep)


def test_a_verbose_finding_without_a_scenario_has_its_rule_and_its_saved_run(sim, failing_run):
    out = sim.run(f"{failing_run} --no-shrink -v", 1).out
    assert f"--known file: {SIGNATURE}" in out
    assert re.search(r" keep raftsim-out/.*\.run$", command("keep", out))
    assert "checks that are off: recovery, shadow" in out
    assert "  rule: an entry is committed only if it is of the committing term" in out


@pytest.mark.parametrize("scenario, status, explanation", [
    ("harmless", 3, SIGNATURE), ("unmet", 1, "every expectation of a scenario holds")])
def test_a_failed_scenario_can_be_explained_and_drawn(sim, scenario, status, explanation):
    out = sim.run(f"replay {scenario}.scn", status).out
    assert explanation in sim.shell(command("explain", out)).out
    sim.shell(command("draw it", out))


def test_an_unmet_expectation_shows_the_nodes(sim):
    assert "nodes:" in sim.run("replay unmet.scn", 1).out
