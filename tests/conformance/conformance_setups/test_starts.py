import pytest


@pytest.mark.parametrize("node, variant, passed", [
    ("quiet", "", 20),
    ("quiet", "ticks late_apply", 20),
    ("quiet", "level0", 14),
    ("eager", "", 20),
    ("busy_candidate", "", 20),
    ("pings", "", 20),
    pytest.param("eager", "ticks late_apply", 20, marks=pytest.mark.full),
    pytest.param("eager", "level0", 14, marks=pytest.mark.full),
])
def test_a_legal_start_skips_no_further_test(sim, node, variant, passed):
    assert f"{passed} passed, 0 failed" in sim.shell(f"VARIANT='{variant}' raftsim check-node ./{node}.so").out


@pytest.mark.parametrize("node", ["quiet", "eager", "pings"])
def test_known_bugs_are_ruled_out_after_a_legal_start(sim, node):
    bugs = sim.json(f"check-node ./{node}.so --known-bugs").records("known-bug")
    assert sum(bug["answer"] == "not here" for bug in bugs) >= 19


@pytest.mark.parametrize("node", ["quiet", "eager"])
def test_a_legal_start_fails_no_scenario(sim, node):
    sim.run(f'replay "$ROOT/scenarios" --node ./{node}.so')


def test_a_legal_start_hides_no_bug(sim):
    assert "FAIL  votes for one candidate" in sim.run("check-node ./votes_twice.so", 1).out


@pytest.mark.parametrize("node", ["busy_candidate_votes_twice", "busy_candidate_forgets", "pings_votes_twice", "pings_forgets"])
def test_a_node_that_is_hard_to_steer_hides_no_double_vote(sim, node):
    test = "remembers its vote" if node.endswith("forgets") else "votes for one candidate"
    assert f"FAIL  {test}" in sim.run(f"check-node ./{node}.so", 3 if node.endswith("forgets") else 1).out


@pytest.mark.parametrize("variant", ["", "level0"])
def test_another_winner_takes_the_place_of_n1(sim, variant):
    """The tests in which only the passive node could succeed the leader may fail."""
    assert "ok    replicates a command" in sim.shell(f"VARIANT={variant} raftsim check-node ./passive.so -v", None).out


def test_failed_set_ups_are_explained_without_a_hint(sim):
    text = sim.run("check-node ./unready.so -v", 3).text
    assert "15 of 15 tests could not be set up" in text and "5 passed, 0 failed" in text
    assert "commits and applies it (5.3): needs n1 as the leader" in text
    assert "elect n1" in text and "the node wins none of its elections" in text
    assert "hint:" not in text


def test_failed_set_ups_are_one_error_and_no_failure_in_json(sim):
    result = sim.json("check-node ./unready.so", 3)
    tests = result.records("situation")
    assert [error["kind"] for error in result.records("error")] == ["untested"]
    assert all(test["answer"] != "failed" for test in tests)
    skipped = [test for test in tests if test["answer"] == "not supported" and test["needs"] == "n1 as the leader"]
    assert any(test.get("reason") and test.get("again") for test in skipped)


def test_a_failed_set_up_is_a_skip_at_level_0(sim):
    assert "needs n1 as the leader" in sim.shell('VARIANT=level0 raftsim replay "$ROOT/scenarios/conformance" --node ./passive.so').out


def test_known_bugs_are_inconclusive_without_an_election(sim, monkeypatch):
    monkeypatch.setenv("VARIANT", "no_timer")
    assert {bug["answer"] for bug in sim.json("check-node --known-bugs ./passive.so", 3).records("known-bug")} == {"cannot be told"}
