"""One program serves many scenarios, and each failure is confirmed in a new one."""
from pathlib import Path

import pytest

pytestmark = pytest.mark.usefixtures("nodes_may_write")

NODE = "--node ./mock.sh"
PANIC = """say '{"call":"panic","kind":"%s","text":"it broke"}'"""
LEAK = "in a process that had run other scenarios, but"


def count_starts():
    """raftsim starts one more process, only for its hello."""
    return len(Path("pids").read_text().split()) - 1


def write_scenarios(count):
    Path("many").mkdir()
    for number in range(1, count + 1):
        Path(f"many/{number}.scn").write_text("cluster 1\nrun 100ms\n")


def test_one_process_replays_all_files(sim):
    write_scenarios(6)
    assert "6 passed" in sim.run(f"replay many {NODE} -j 1").text
    assert count_starts() == 1


@pytest.mark.parametrize("failure, signature", [(PANIC % "leak", "panic/panicked/leak"), ("exit 7", "panic/panicked/program-exited")])
def test_a_failure_that_needs_an_earlier_scenario_is_nondeterminism(sim, monkeypatch, failure, signature):
    write_scenarios(2)
    monkeypatch.setenv("ON_TIMER", f'[ -z "$used" ] || {failure}; used=yes')
    text = " ".join(sim.run(f"replay many {NODE} -j 1", 4).text.split())
    assert f"many/2.scn: nondeterminism: it failed ({signature}) {LEAK} passed in a new one" in text
    assert "many/1.scn: nondeterminism" not in text


def test_a_failure_that_changes_in_a_new_process_is_reported_with_both(sim, monkeypatch):
    write_scenarios(2)
    monkeypatch.setenv("ON_TIMER", f'if [ -z "$used" ]; then {PANIC % "own"}; else {PANIC % "leak"}; fi; used=yes')
    text = " ".join(sim.run(f"replay many {NODE} -j 1", 4).text.split())
    assert f"it failed (panic/panicked/leak) {LEAK} failed differently" in text and "2 failed" in text


def test_a_confirmed_failure_is_an_ordinary_one(sim, monkeypatch):
    write_scenarios(2)
    monkeypatch.setenv("ON_TIMER", PANIC % "own")
    text = sim.run(f"replay many {NODE} -j 1", 1).text
    assert "2 failed" in text and "nondeterminism" not in text


@pytest.mark.parametrize("options, status", [("", 1), ("--known-bugs", 4)])
def test_check_node_reports_a_failure_that_needs_an_earlier_test(sim, monkeypatch, options, status):
    """The node fails at once, so that the tests are short. A handle above 5 shows that its process has had earlier runs."""
    monkeypatch.setenv("HELLO", '"level":2' if options else "")
    monkeypatch.setenv("ON_TIMER", f"""handle=${{line#*'"node":'}}; [ "${{handle%%,*}}" -lt 6 ] || {PANIC % "leak"}; {PANIC % "own"}""")
    assert f"it failed (panic/panicked/leak) {LEAK}" in " ".join(sim.run(f"check-node ./mock.sh -j 1 {options}", status).text.split())


def keep_finding(sim, monkeypatch, commands):
    monkeypatch.setenv("ON_TIMER", PANIC % "own")
    scenario = sim.json(f"run {NODE} --seed 1 --nodes 1", 1).finding["scenario"]
    Path("pids").unlink()
    monkeypatch.setenv("ON_TIMER", commands)
    return " ".join(sim.run(f"keep {scenario} {NODE} -o kept.scn").text.split())


def test_one_process_serves_all_trials_of_keep(sim, monkeypatch):
    text = keep_finding(sim, monkeypatch, PANIC % "own")
    assert "it fails until the bug is fixed" in text and "nondeterminism" not in text
    assert count_starts() == 3  # For the test itself, its trials, and their confirmation.


def test_keep_does_not_count_failures_that_need_earlier_trials(sim, monkeypatch):
    """The node fails in the process that tries the test, which is the second, and otherwise only after an earlier run."""
    text = keep_finding(sim, monkeypatch, f'if [ -n "$used" ] || [ "$(wc -l <pids)" = 2 ]; then {PANIC % "own"}; fi; used=yes')
    assert "state probably leaks" in text and "the test is not reliable: it fails with 0 of" in text
