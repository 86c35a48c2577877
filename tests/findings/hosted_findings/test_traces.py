"""Each format of a trace has the node's log lines, and nothing above its level."""

import re

import pytest

COMMAND = '"$ROOT/scenarios/conformance/command.scn" --node ./variant.so'


@pytest.fixture
def chatty_at_level_0(monkeypatch):
    monkeypatch.setenv("VARIANT", "chatty level0")


def test_the_text_has_whole_lines_and_only_applied_indexes(sim, chatty_at_level_0):
    out = sim.run(f"replay {COMMAND} --trace").out
    assert "| second line" in out
    assert re.search(r"(?m)\| a long line: w0 .* w199 <end>$", out)
    assert re.search(r"n1 up \*a2 +n2 up a0", out)
    assert "0/0" not in out


def test_json_has_the_lines_and_only_applied_indexes(sim, chatty_at_level_0):
    actions = sim.json(f"replay {COMMAND} --trace").records("action")
    assert any(action.get("log", [])[1:2] == ["second line"] for action in actions)
    assert all(set(action["nodes"][0]) == {"applied", "node", "role"} for action in actions)


@pytest.mark.parametrize("arguments, hidden", [
    pytest.param("short.scn --node ./variant.so --format mermaid", b"of term", id="mermaid"),
    pytest.param(f"{COMMAND} --format perfetto", b"follower", id="perfetto"),
])
def test_a_report_has_the_lines_and_no_roles(sim, chatty_at_level_0, arguments, hidden):
    sim.run(f"report {arguments} -o report")
    report = (sim.work / "report").read_bytes()
    assert b"second line" in report
    assert hidden not in report


def test_a_raft_trace_at_level_2_has_no_match_indexes(sim):
    sim.run(f"report {COMMAND} --format raft-trace -o run.ndjson")
    trace = (sim.work / "run.ndjson").read_text()
    assert "SendAppendEntriesRequest" in trace
    assert '"match"' not in trace
