"""A node may use TMPDIR for anything but its state, and that directory never outlasts the command."""

import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

STATE = "contract/host-state-in-tmpdir"
RESTARTS = "cluster 3\nmode manual\nelect n1\ncrash n1\nrestart n1\nelect n1\ncrash n1\nrestart n1\nelect n1\n"


def replay(attempt, monkeypatch, at_start, at_election, status, options="--level 0"):
    """The commands run in the node's TMPDIR."""
    Path("restarts.scn").write_text(RESTARTS)
    monkeypatch.setenv("AT_START", f"cd $TMPDIR && {at_start}")
    return attempt("shell", f"cd $TMPDIR && {at_election}", f"replay restarts.scn --node ./attempts.so {options} --format json", status)


@pytest.mark.parametrize("at_start, at_election", [
    ("cat vote || : >vote", "echo 1 >>vote"),
    ("mkdir -p a/b && { cat a/b/vote || echo 0 >a/b/vote; }", "echo 1 >a/b/new && mv a/b/new a/b/vote"),
    ("! test -e vote || cat vote", "echo 1 >vote"),
    (": >other && { ! test -e a || cat a/vote; }", "mkdir -p a && echo 1 >a/vote"),
], ids=["appended", "replaced", "created-later", "directory-created-later"])
def test_state_is_a_finding(attempt, monkeypatch, at_start, at_election):
    record = replay(attempt, monkeypatch, at_start, at_election, 1).records("scenario")[0]
    assert record["signature"] == STATE and "file vote;" in record["text"]


def test_the_end_of_a_worker_leaves_the_directory_to_the_next_one(attempt, monkeypatch):
    monkeypatch.setenv("AT_START", 'echo "$TMPDIR" >"$TMPDIR/mine"')
    campaign = "run --node ./attempts.so --seeds 1..3 --nodes 3 --keep-going --no-shrink -j 1 --format json"
    result = attempt("shell", "kill -HUP $PPID", campaign, 1)
    assert [finding["signature"].split("/")[:2] for finding in result.findings] == 3 * [["aborted", "SIGHUP"]]


def test_the_finding_names_its_cause(attempt, monkeypatch):
    Path("restarts.scn").write_text(RESTARTS)
    monkeypatch.setenv("AT_START", "cd $TMPDIR && { cat vote || : >vote; }")
    output = attempt("shell", "echo 1 >>$TMPDIR/vote", "replay restarts.scn --node ./attempts.so --level 0", 1).out
    assert "gives its library a temporary directory" in " ".join(output.split())


@pytest.mark.parametrize("options", ["--level 2", "--level 0 --no-fork"])
def test_a_probe_and_a_run_without_a_worker_find_it_too(attempt, monkeypatch, options):
    assert replay(attempt, monkeypatch, "grep -q 1 vote || true", "echo 1 >>vote", 1, options).records("scenario")[0]["signature"] == STATE


@pytest.mark.parametrize("at_start, at_election", [
    ("{ test -e library || echo code >library; } && cat library", "cat library"),
    ("! test -e library || cat library", "test -e library || echo code >library"),
    ("echo start >>log", "echo election >>log && cat log"),
    ("echo a >scratch && cat scratch", "echo b >scratch && cat scratch"),
], ids=["unpacked-at-start", "unpacked-later", "log", "scratch"])
def test_other_files_pass(attempt, monkeypatch, at_start, at_election):
    replay(attempt, monkeypatch, at_start, at_election, 0)


def test_the_state_of_one_run_does_not_reach_the_next(attempt, monkeypatch):
    Path("twice.scn").write_text("cluster 3\nmode manual\ntimeout n1\ntimeout n1\n")
    monkeypatch.setenv("AT_START", "! test -e $TMPDIR/vote")
    attempt("shell", "echo 1 >>$TMPDIR/vote", "replay twice.scn --seeds 1..3 --level 0 -j 1 --node ./attempts.so", 0)


def test_an_open_log_and_an_unpacked_file_stay_for_the_next_run(attempt, monkeypatch):
    Path("twice.scn").write_text("cluster 3\nmode manual\ntimeout n1\ntimeout n1\n")
    monkeypatch.setenv("STATEMENT", """if True:
        if not hasattr(Node, "log_file"):
            Node.log_file = open(os.environ["TMPDIR"] + "/log", "a")
            open(os.environ["TMPDIR"] + "/library", "w").close()
        print("election", file=Node.log_file, flush=True)
        assert sorted(os.listdir(os.environ["TMPDIR"])) == ["library", "log"]""")
    attempt("", "", "replay twice.scn --seeds 1..3 --level 0 -j 1 --node ./program.sh", 0)


def test_the_file_that_a_library_has_unpacked_while_it_loaded_stays(attempt, monkeypatch):
    monkeypatch.setenv("AT_START", "cat $TMPDIR/library")
    attempt("shell", "echo code >$TMPDIR/library", "replay elect.scn --node ./attempts.so", 0, "load")


def test_a_missing_tmpdir_is_replaced(attempt):
    attempt("shell", "echo x >$TMPDIR/x", "replay elect.scn --node ./attempts.so", 0, variables="MUST_WORK=1 TMPDIR=$PWD/missing")


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


@pytest.mark.parametrize("number", [signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM, signal.SIGUSR1, signal.SIGKILL])
def test_no_signal_leaves_the_directory(sim, attempt, number):
    variables = {"WHEN": "election", "CALL": "shell", "TARGET": "echo x >$TMPDIR/$$", "PORT": "1", "TMPDIR": f"{sim.work}/scratch"}
    process = subprocess.Popen(["raftsim", "run", "--node", sim.build("attempts"), "--time", "100s"], env=os.environ | variables,
                               stdout=subprocess.DEVNULL, start_new_session=True)
    wait_until(lambda: any(Path("scratch").glob("*/*/[0-9]*")))
    os.killpg(process.pid, number)
    process.wait()
    if number in (signal.SIGUSR1, signal.SIGKILL):
        wait_until(lambda: not os.listdir("scratch"))
    assert not os.listdir("scratch")


def test_a_reader_that_leaves_does_not_leave_the_directory(sim, attempt):
    sim.shell("WHEN=never TMPDIR=$PWD/scratch raftsim replay --node ./attempts.so 2>/dev/null | true", 128 + signal.SIGPIPE)
    assert not os.listdir("scratch")
