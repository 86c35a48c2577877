import pytest

SNAPSHOT_TESTS = ["compacts its log", "by a snapshot", "restores its own snapshot", "has compacted more",
                  "follow the state of its snapshot"]


class Answers:
    """The records of check-node for a variant (tests/data/variant.c). A part of its name selects a test."""

    def __init__(self, sim, variant, status=0, node="./variant.so"):
        self.tests = sim.shell(f"VARIANT='{variant}' raftsim check-node {node} --format json", status).records("situation")

    def __getitem__(self, name):
        [test] = [test for test in self.tests if name in test["shows"]]
        return test


def test_a_node_without_a_disk_skips_the_tests_of_durability(sim):
    answers = Answers(sim, "forgets no_sync no_crashes")
    for name in ("sends a vote only", "when a majority holds it durably"):
        assert answers[name]["answer"] == "not supported" and "synced writes" in answers[name]["needs"]


@pytest.mark.parametrize("variant, names", [
    ("ticks first_sync", ["wins an election", "replicates a command"]),
    ("asks_few", ["wins an election", "remembers its vote"]),
    ("", SNAPSHOT_TESTS),
])
def test_a_correct_node_passes_these_tests_without_a_skip(sim, variant, names):
    answers = Answers(sim, variant)
    assert [name for name in names if answers[name]["answer"] != "held"] == []


def test_a_node_that_applies_late_fails_no_test_and_no_scenario(sim, monkeypatch):
    monkeypatch.setenv("VARIANT", "ticks late_apply")
    sim.run("check-node ./variant.so")
    sim.run('replay "$ROOT/scenarios" --node ./variant.so')


def test_a_test_is_skipped_if_its_snapshot_is_never_taken(sim):
    answers = Answers(sim, "no_snapshot")
    for name in SNAPSHOT_TESTS:
        assert answers[name]["answer"] == "not supported" and answers[name]["needs"]
    assert answers["up to date that was cut off"]["answer"] == "held"


@pytest.mark.parametrize("variant, hint", [
    ("no_timer", "start() must set a timer"),
    ("mute", "although its timers fire"),
    ("ticks undeclared", "not within four election timeouts"),
])
def test_a_failed_election_has_a_hint(sim, variant, hint):
    assert hint in Answers(sim, variant, 1)["wins an election"]["hint"]


def test_an_invalid_vote_needs_no_hint(sim):
    test = Answers(sim, "bad_vote", 1)["wins an election"]
    assert test.get("hint") is None and "4294967295" in test["reason"]


@pytest.mark.parametrize("variant, reason, hint", [
    ("by_rand", "in the same process", "rand()"),
    ("by_static", "in the same process", "rand()"),
    ("by_address", "in the same process", "rand()"),
    ("by_pid", "in two processes", "getpid()"),
])
def test_nondeterminism_is_found_with_its_usual_cause(sim, variant, reason, hint):
    test = Answers(sim, variant, 4)["is deterministic"]
    assert reason in test["reason"] and hint in test["hint"]


def test_the_text_has_the_hint_about_nondeterminism(sim):
    assert "hint: the usual causes are getpid()" in sim.shell("VARIANT=by_pid raftsim check-node ./variant.so", 4).out


def test_an_ordinary_violation_is_no_nondeterminism(sim):
    test = Answers(sim, "", 3, "hosted:P01")["is deterministic"]
    assert test["answer"] == "not supported" and "the failure of an earlier test" in test["needs"]


def test_a_violation_that_only_random_faults_cause_is_not_named_after_determinism(sim):
    out = sim.run("check-node ./fails_under_load.so", 1).out
    assert "FAIL  passes a run with random faults" in out and "FAIL  is deterministic" not in out


@pytest.mark.parametrize("variant", ["level0", pytest.param("", marks=pytest.mark.full)])
@pytest.mark.parametrize("node, name", [
    ("stale_match", "becomes leader again"),
    ("stale_next", "becomes leader again"),
    ("commits_only_on_replies", "the sole voter"),
    ("rejects_compacted_append", "has compacted more"),
])
def test_a_rare_bug_is_found_from_level_0_on(sim, node, name, variant):
    is_suspect = node == "stale_match" and not variant  # With the logs in view, commit-quorum warns before any harm.
    assert Answers(sim, variant, 3 if is_suspect else 1, f"./{node}.so")[name]["answer"] == "failed"


@pytest.mark.parametrize("variant", ["level1", ""])
def test_a_vote_for_a_stale_log_is_found_from_level_1_on(sim, variant):
    assert Answers(sim, variant, 1, "./votes_for_any_log.so")["whose log is behind"]["answer"] == "failed"
