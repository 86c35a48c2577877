"""The logs in JSON and in a stall. logs.golden and traces.golden have the other texts."""

import re

LOST = "replay lost.scn --node ./any_log.so"


def test_the_record_of_a_scenario_has_the_logs(sim):
    assert any(re.match("n2 +t2 no-op", row) for row in sim.json(LOST, 1).records("scenario")[0]["logs"])


def test_a_plain_trace_has_no_logs(sim):
    assert " log: " not in sim.run(f"{LOST} --trace", 1).out


def test_the_record_of_an_action_has_a_log_that_has_changed(sim):
    actions = sim.json(f"{LOST} --logs", 1).records("action")
    logs = [node["entries"] for action in actions for node in action["nodes"] if node["node"] == 1 and node.get("entries")]
    assert len(logs) == 5
    assert logs[-1] == 'n1 log: 1/1 no-op, 1/2 "x=1"; commit 2'


def test_a_stall_shows_where_the_node_that_lags_has_stopped(sim):
    out = sim.run("replay stall.scn --node ./neglects_n3.so", 3).out
    assert re.search(r'(?m)^    n1 +t1 no-op +t1 "x=1" +t1 "x=2" +\| leader', out)
    assert re.search(r'(?m)^    n3 +t1 no-op +t1 "x=1" +\| follower', out)
