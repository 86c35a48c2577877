import time
from pathlib import Path

import pytest

pytestmark = pytest.mark.usefixtures("nodes_may_write")

# Each row has a line that a program sends, and the problem that raftsim reports.
MALFORMED = [row.split(" | ") for row in Path(__file__).with_name("malformed_lines.txt").read_text().splitlines()]
RUN = "run --node ./mock.sh --seed 1 --no-shrink"


def is_alive(pid):
    try:
        return "State:\tZ" not in Path(f"/proc/{pid}/status").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return False


def assert_panics(sim, kind, problem):
    text = sim.run(f"{RUN} -v", 1).text
    assert problem in text and f": panic/panicked/{kind} | REASON" in text
    deadline = time.monotonic() + 60
    while any(map(is_alive, Path("pids").read_text().split())):
        assert time.monotonic() < deadline, "the program outlives raftsim"
        time.sleep(0.05)


@pytest.mark.parametrize("commands, kind, problem", [
    ("kill -SEGV $$", "program-signal-11", "killed by signal 11"),
    ("exit 0", "program-exited", "exited with status 0"),
    ("yes", "program-output-flood", "printed more than 16 MiB in one event"),
    ("""yes '{"call":"cancel_timer","timer":1}' >&4""", "program-flood", "more than 100000 calls"),
    ("cat /dev/zero >&4", "program-flood", "a line of more than 16 MiB"),
    ("""say '{"call":"sync","file":9,"no_reply":true}'""", "sync-failed", "sync failed: Bad file descriptor"),
])
def test_a_failure_in_an_event_is_a_panic(sim, monkeypatch, commands, kind, problem):
    monkeypatch.setenv("ON_TIMER", commands)
    assert_panics(sim, kind, problem)


@pytest.mark.parametrize("command", [RUN, f"{RUN} --trace", "replay --node ./mock.sh wait.scn", "check-node ./mock.sh"])
def test_an_internal_error_of_the_sdk_is_no_finding(sim, monkeypatch, command):
    Path("wait.scn").write_text("cluster 1\nrun 10s\n")
    monkeypatch.setenv("ON_TIMER", """say '{"call":"internal_error","text":"broken"}'""")
    text = " ".join(sim.run(command, 5).text.split())
    assert "broken: internal error of raftsim's SDK" in text and "panic" not in text


def test_the_trace_has_the_last_output_of_a_crashed_program(sim, monkeypatch):
    monkeypatch.setenv("ON_TIMER", "echo last words; kill -SEGV $$")
    assert "last words" in sim.run(f"{RUN} --last 1", 1).text


def test_the_memory_of_a_descendant_counts(sim, monkeypatch):
    """tail keeps its one long line. The input is limited in case the test fails."""
    monkeypatch.setenv("ON_TIMER", "{ head -c 200000000 /dev/zero; sleep 60; } | tail")
    monkeypatch.setenv("RAFTSIM_PROGRAM_MIB", "50")
    assert_panics(sim, "program-memory", "uses more than 50 MiB")


@pytest.mark.parametrize("line, problem", MALFORMED)
def test_a_malformed_line_is_a_panic(sim, monkeypatch, line, problem):
    monkeypatch.setenv("HELLO", '"level":2')
    monkeypatch.setenv("ON_TIMER", f"say '{line}'")
    assert_panics(sim, "program-protocol", problem)
