"""check-node compares the benchmarks of one build with each other, and warns of poor service."""

import re

import pytest


def warnings(sim, node):
    return [record["text"] for record in sim.json(f"check-node ./{node}.so").records("warning")]


def test_slow_commits_without_a_minority_get_both_figures_and_a_command(sim):
    warning, = warnings(sim, "waits_for_all")
    found = re.fullmatch(r"the loss of a minority slows the cluster down: the benchmark recovered-writes takes ([\d.]+) ms of virtual time "
                         r"per request, against ([\d.]+) in serial-writes; replay it: (.*)", warning)
    assert found and float(found[1]) == pytest.approx(50, abs=5) and float(found[2]) == pytest.approx(9, abs=2)
    assert "stop n2" in sim.shell(found[3]).out


def test_an_election_after_a_failed_transfer_is_noticed(sim):
    warning, = warnings(sim, "silent_transfer")
    assert "interrupts the service: the benchmark failed-transfer has 1 election, against 0 in recovered-writes" in warning


def test_a_transfer_that_never_ends_is_noticed(sim):
    warning, = warnings(sim, "endless_transfer")
    assert "the benchmark failed-transfer does not reach its end, while recovered-writes does" in warning
    sim.shell(warning.partition("replay it: ")[2], 1)


def test_forgotten_requests_are_counted(sim):
    assert [re.search(r"benchmark (.*);", text)[1] for text in warnings(sim, "one_request")] == [
        "follower-writes has 3 unanswered requests, against 0 in serial-writes",
        "follower-reads has 3 unanswered requests, against 0 in serial-reads"]


@pytest.mark.parametrize("node", ["template", "core", "follower_requests", "waits_for_heartbeat"])
def test_a_node_that_is_equally_fast_or_slow_gets_no_warning(sim, node):
    assert warnings(sim, node) == []


def test_the_warning_can_be_an_error(sim):
    result = sim.run("check-node ./waits_for_all.so --warnings-as-errors", 3)
    assert "the loss of a minority" in result.err and "0 failed" in result.out and "1 error" in result.out
