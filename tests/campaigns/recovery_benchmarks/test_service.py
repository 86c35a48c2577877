"""check-node compares each activity under each condition with the same activity in a healthy cluster, and warns of poor service."""

import re

import pytest


def warnings(sim, node, options=""):
    return [record["text"] for record in sim.json(f"check-node ./{node}.so {options}").records("warning")]


def test_slow_commits_without_a_minority_get_both_figures_and_a_command(sim):
    warning, = warnings(sim, "waits_for_all")
    found = re.fullmatch(r"a faulty minority impairs the service: the benchmark writes-crashed takes (\d+) ms of virtual time, "
                         r"against (\d+) ms in writes; the limit is (\d+) ms; replay both: (.*)", warning)
    assert found
    slow, usual, limit = map(int, found.groups()[:3])
    assert slow == pytest.approx(25 * 50, abs=100) and usual == pytest.approx(25 * 3, abs=25) and 2 * usual <= limit < slow
    crashed, healthy = map(float, re.findall(r"([\d.]+) s of virtual time", sim.shell(found[4]).out))
    assert crashed - healthy > (slow - usual) / 1000


@pytest.mark.parametrize("node, words", [
    ("waits_for_silent", r"writes-silent takes \d+ ms"),
    ("remembers_failures", r"writes-recovered takes \d+ ms"),
    ("silent_transfer", r"writes-failed-transfer has 1 election, against 0 in writes"),
    ("endless_transfer", r"writes-failed-transfer has 28 unserved requests, against 0 in writes"),
    ("retries_at_once", r"-crashed takes \d+ packets"),
    ("repeats_backlog", r"-crashed takes \d+ bytes of packets"),
    ("one_step_back", r"a failover has a lasting cost: the benchmark catch-up-failover takes \d+ ms"),
    ("restarts_snapshot", r"a lost packet costs more than a timeout: the benchmark snapshot-lossy-links does not reach its end"),
    ("slow_repair", r"a healthy cluster serves badly: the benchmark repair takes \d+ ms .* for the 28 requests in writes"),
    ("reads_wait", r"a healthy cluster serves badly: the benchmark reads takes \d+ ms")])
def test_poor_service_is_noticed(sim, node, words):
    assert re.search(words, warnings(sim, node)[0])


@pytest.mark.parametrize("level", [0, 1])
@pytest.mark.parametrize("node, benchmark", [("waits_for_silent", "writes-silent"), ("restarts_snapshot", "snapshot-lossy-links")])
def test_a_lower_level_shows_it_too(sim, node, benchmark, level):
    warning, = warnings(sim, node, f"--level {level}")
    assert f"the benchmark {benchmark} " in warning


def test_a_wait_shows_although_heartbeats_are_frequent(sim):
    warning, = warnings(sim, "waits_briefly")
    assert "the benchmark writes-crashed takes" in warning


def test_an_executable_gets_the_warning_from_fewer_cells(sim, template):
    template("server.py", "        self.advance_commit()\n        if previous",
             "        if len(set(self.match.values())) == 1:\n            self.advance_commit()\n        if previous")
    heartbeat = "        self.deadline = time.monotonic() + HEARTBEAT_S\n"
    template("server.py", heartbeat, f"{heartbeat}        self.advance_commit()\n")
    text = sim.run("check-node sample/sample.server").text
    assert "the benchmark writes-crashed takes" in text and "89 of the 132 generated benchmarks were left out" in text


def test_the_command_of_a_run_without_an_end_fails(sim):
    warning, = warnings(sim, "restarts_snapshot")
    assert "1 passed, 1 failed" in sim.shell(warning.partition("replay both: ")[2], 1).out


def test_a_scenario_that_cannot_be_saved_is_mentioned(sim):
    warning, = warnings(sim, "waits_for_all", "--out /proc/none")
    assert warning.endswith("; its scenario could not be saved")


def test_refused_writes_are_the_only_warning(sim):
    warning, = warnings(sim, "limits_rate")
    assert re.match(r"a healthy cluster serves badly: the benchmark writes shows that it refuses 16 of 28 writes; replay it: ", warning)


def test_forgotten_requests_are_counted(sim):
    assert [re.search(r"benchmark (.*); replay it", text)[1] for text in warnings(sim, "one_request")] == [
        "follower-writes has 3 unanswered requests", "follower-reads has 3 unanswered requests"]


@pytest.mark.parametrize("node", ["template", "core", "follower_requests", "waits_for_heartbeat", "resumes_snapshot", "pipelines"])
def test_a_node_that_pays_only_what_it_must_gets_no_warning(sim, node):
    assert warnings(sim, node) == []


def test_every_cell_can_be_set_up(sim):
    """The core forwards no command. A cell that it skips for another reason would test nothing."""
    out = sim.run("check-node ./core.so -v").out
    assert re.findall(r"(?m)^  ([a-z-]+) +needs ", out.partition("recovery benchmark")[2]) == ["follower-writes"]
    assert "left out" not in out


def test_the_warning_can_be_an_error(sim):
    result = sim.run("check-node ./waits_for_all.so --warnings-as-errors", 3)
    assert "a faulty minority" in result.err and "0 failed" in result.out and "1 error" in result.out
