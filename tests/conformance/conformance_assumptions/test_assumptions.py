import pytest


def answer(result, name):
    [test] = [test for test in result.records("situation") if name in test["shows"]]
    return test["answer"]


@pytest.mark.parametrize("refusal", ["at-once", "late"])
def test_a_refused_request_is_a_skip(sim, monkeypatch, refusal):
    monkeypatch.setenv("REFUSAL", refusal)
    result = sim.json("check-node ./refuses.so")
    assert sum("accepts the request" in (test.get("needs") or "") for test in result.records("situation")) == 2
    assert answer(result, "with an empty disk") == answer(result, "transfers leadership") == "not supported"


def test_an_ignored_request_is_a_failure(sim, monkeypatch):
    monkeypatch.setenv("REFUSAL", "never")
    result = sim.json("check-node ./refuses.so", 1)
    assert answer(result, "with an empty disk") == answer(result, "transfers leadership") == "failed"


def test_a_leader_without_a_no_op_may_be_elected_again(sim):
    assert answer(sim.json("check-node ./steps_down.so"), "becomes leader again") == "held"


@pytest.mark.parametrize("option, kind", [("", "situation"), ("--known-bugs", "known-bug")])
def test_the_core_gets_the_same_answers_without_its_no_op(sim, option, kind):
    def answers(node):
        return [test["answer"] for test in sim.json(f"check-node {node} {option}").records(kind)]
    assert answers("./no_noop.so") == answers("hosted:raft") != []
