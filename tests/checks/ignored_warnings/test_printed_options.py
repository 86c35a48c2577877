"""A safe node passes once the options that its findings print are added."""

import re

import pytest


def accept_findings(sim, command):
    """Repeats the command with the printed options until it passes, and returns them."""
    options = set()
    while (result := sim.run(f"{command} {' '.join(sorted(options))}", None)).status != 0:
        printed = set(re.findall(r"run with (--ignore [\w/-]+)", result.out)) - options
        assert printed, "no finding prints a further option"
        options |= printed
    assert options
    assert "warning: ignored signatures:" in result.text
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
