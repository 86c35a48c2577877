"""A safe node passes once the options that its findings or their explanations print are added."""

import re

import pytest


def explained_options(sim, out):
    out += "".join(sim.run(f"explain {name}").out for name in re.findall(r"explain: +raftsim explain (\S+)", out))
    return set(re.findall(r"run with (--ignore [\w/-]+)", out))


def accept_findings(sim, command):
    """Repeats the command with the printed options until it passes, and returns them."""
    options = set()
    while (result := sim.run(f"{command} {' '.join(sorted(options))}", None)).status != 0:
        printed = explained_options(sim, result.out) - options
        assert printed, "no finding prints a further option"
        options |= printed
    assert options
    assert "note: ignored signatures:" in result.text
    return " ".join(sorted(options))


@pytest.mark.parametrize("node, loses_track", [("appointed", False), ("wrong_status", True)])
def test_a_campaign_passes(sim, node, loses_track):
    command = f"run --node ./{node}.so --seeds 1..100 --no-shrink"
    command += " " + accept_findings(sim, command)
    summary = sim.json(command).summary
    assert summary["undecided"] == 0
    assert (summary["lost_track"] > 0) == loses_track
    assert ("the rules lost track of a node" in sim.run(command).text) == loses_track


def test_the_conformance_tests_pass(sim):
    accept_findings(sim, "check-node ./appointed.so")


def test_a_stepped_node_is_undecided_instead(sim):
    result = sim.run("run --node mutant:R20 --check log-matching --ignore log-matching/logs-differ --seeds 1..100", 3)
    assert "only with --level 3" in result.text


def test_ignoring_another_rule_keeps_an_unseen_log_undecided(sim):
    replay = "replay hides_entries.scn --node ./hides_entries.so"
    for option in ("", "--ignore pre-vote/vote-refused", "--ignore progress/no-leader", "--ignore log-matching/logs-differ"):
        assert "undecided: a snapshot of more unseen entries" in sim.run(f"{replay} {option}", 3).out


def test_a_scenario_passes_if_the_ignored_warning_loses_track(sim):
    (sim.work / "terms.scn").write_text("mode manual\n" + "".join(f"timeout n{node}\nsettle\n" for node in (1, 2, 3)))
    [option] = explained_options(sim, sim.run("replay terms.scn --node ./wrong_status.so", 3).out)
    sim.run(f"replay terms.scn --node ./wrong_status.so {option}")


def test_an_outage_can_be_ignored_until_the_final_requests_fail(sim):
    options = "--node ./void_writes.so --nodes 3 --set stall-limit=5"
    command = f"run {options} --no-shrink --seed {sim.search(options, 'progress/not-converged/*', 3)['seed']}"
    assert explained_options(sim, sim.run(command, 3).out) == {"--ignore progress/not-converged"}
    out = sim.run(f"{command} --ignore progress/not-converged", 3).out
    assert "the final requests must succeed" in out and "run with --ignore" not in out
    assert "(waiting for replies)" in out
