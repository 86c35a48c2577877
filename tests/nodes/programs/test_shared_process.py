"""One program serves many tests of check-node or trials of keep, and each failure is confirmed in a new one."""
from pathlib import Path

import pytest

pytestmark = pytest.mark.usefixtures("nodes_may_write")

NODE = "--node ./mock.sh"
PANIC = """say '{"call":"panic","kind":"%s","text":"it broke"}'"""
LEAK = "in a process that had run other scenarios, but"


def count_starts():
    """raftsim starts one more process, only for its hello."""
    return len(Path("pids").read_text().split()) - 1


@pytest.mark.parametrize("options", ["", "--known-bugs"])
def test_check_node_reports_a_failure_that_needs_an_earlier_test(sim, monkeypatch, options):
    """The node fails at once, so that the tests are short. A handle above 5 shows that its process has had earlier runs."""
    monkeypatch.setenv("HELLO", '"level":2' if options else "")
    monkeypatch.setenv("ON_TIMER", f"""handle=${{line#*'"node":'}}; [ "${{handle%%,*}}" -lt 6 ] || {PANIC % "leak"}; {PANIC % "own"}""")
    assert f"it failed (panic/panicked/leak) {LEAK}" in " ".join(sim.run(f"check-node ./mock.sh -j 1 {options}", 4).text.split())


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
