import os
import shlex
import shutil
import signal
import sys
from pathlib import Path

import pytest

RUN = "run --seed 1 --nodes 3 --steps 50"
ABORTED = 256 - signal.SIGABRT  # The status of the listener if raftsim itself has died.
NO_FILE = "; a node may change no real file"
NO_SOCKET = "; a node may use no real socket"


def real_files():
    """Returns all that a node could change about the files that a case sets up, and the names beside them."""
    paths = [Path("precious"), Path("data"), *Path("data").rglob("*")]
    names = [name for name in ("new", "socket") if os.path.lexists(name)]
    return names, [(path, path.stat().st_ctime_ns, path.is_file() and path.read_text()) for path in paths]


@pytest.fixture
def attempt(sim, monkeypatch):
    """Returns a function that runs raftsim beside a listener. Nothing real may change, and no temporary file may remain."""
    Path("data/empty").mkdir(parents=True)
    Path("scratch").mkdir()
    for name in ("precious", "data/customers.db"):
        Path(name).write_text("untouched\n")
    Path("elect.scn").write_text("cluster 3\nrun until leader any within 5s\n")
    monkeypatch.setenv("PYTHON", sys.executable)

    def run(call, target, arguments, status, when="election", variables=""):
        before = real_files()
        result = sim.shell(f"WHEN={when} CALL={call} TARGET={shlex.quote(target)} TMPDIR=$PWD/scratch {variables} "
                           f"$PYTHON $ROOT/tests/support/listener.py raftsim {arguments}", status)
        assert real_files() == before
        assert status == ABORTED or not os.listdir("scratch")
        return result

    return run


@pytest.mark.parametrize("call, target, denied", [
    ("append", "precious", "open precious"),
    ("append", "data/../new", "open new"),
    ("append", "/no/such\ndirectory", "open /no/such\\x0adirectory"),
    ("append", "x" * 200 + "/end", "open ..." + "x" * 76 + "/end"),
    ("create", "new", "open new"),
    ("empty", "precious", "open precious"),
    ("truncate", "precious", "truncate precious"),
    ("mkdir", "new/", "mkdir new"),
    ("rmdir", "data/empty", "unlink data/empty"),
    ("unlink", "precious", "unlink precious"),
    ("unlinkat", "customers.db", "unlink data/customers.db"),
    ("replace", "precious", "rename precious"),
    ("link", "precious", "link precious"),
    ("symlink", "new", "symlink new"),
    ("mkfifo", "new", "mknod new"),
    ("chmod", "precious", "chmod precious"),
    ("fchmod", "precious", "chmod precious"),
    ("chown", "precious", "chown precious"),
    ("utime", "precious", "utime precious"),
    ("setxattr", "precious", "setxattr precious"),
    ("through-link", "precious", "open precious"),
    ("thread", "precious", "unlink precious"),
    ("shell", "rm data/customers.db; true", "unlink data/customers.db"),
])
def test_a_change_of_a_file_is_denied_and_named(attempt, call, target, denied):
    finding = attempt(call, target, f"{RUN} --node ./attempts.so --no-shrink --format json", 1).finding
    assert finding["assertion"].startswith(f"denied call: {denied}{NO_FILE}")
    assert finding["signature"] == "aborted/SIGABRT/denied call: " + denied.split()[0]


@pytest.mark.parametrize("call, denied", [
    ("sendto", "sendto 127.0.0.1:"), ("sendmsg", "sendmsg 127.0.0.1:"), ("connect", "connect 127.0.0.1:"), ("connect6", "connect [::1]:"),
    ("bind", "bind socket;"), ("listen", "listen "),
])
def test_a_socket_is_denied_and_named(attempt, call, denied):
    text = attempt(call, "", f"{RUN} --node ./attempts.so --no-shrink", 1).out
    assert f"denied call: {denied}" in text and NO_SOCKET in text


def test_a_denied_call_has_a_rule_of_its_own(sim, attempt):
    rule = "a node changes no real file, and uses no real socket"
    assert f"rule: {rule}" in attempt("unlink", "precious", f"{RUN} --node ./attempts.so --no-shrink", 1).out
    assert f"Rule: {rule}" in sim.run("explain 'aborted/SIGABRT/denied call: unlink'").out
    assert rule not in sim.run("explain aborted/SIGABRT/step").out


@pytest.mark.parametrize("call, target", [
    ("read", "precious"), ("mkdir", "data"), ("append", "/dev/null"), ("append", "/dev/stderr"), ("tmpfile", ""), ("io_uring", ""),
    ("socketpair", ""), ("names", ""), ("no-descriptor", ""),
    ("shell", "mkdir -p $TMPDIR/a/b && echo x >$TMPDIR/a/b/c && mv $TMPDIR/a/b/c $TMPDIR/a/b/d"),
])
def test_a_harmless_call_works(attempt, call, target):
    attempt(call, target, f"{RUN} --node ./attempts.so", 0, variables="MUST_WORK=1")


@pytest.mark.parametrize("file, variables", [
    ("counts.gcda", ""), ("default.profraw", ""), ("report.7", "ASAN_OPTIONS=verbosity=0:log_path=report:x=1"),
    ("cache/deep/file", "PYTHONPYCACHEPREFIX=cache/deep"),
])
def test_a_tool_writes_its_files(attempt, file, variables):
    attempt("shell", f"mkdir -p $(dirname {file}) && echo data >{file}", f"{RUN} --node ./attempts.so", 0, variables=variables)
    assert Path(file).read_text() == "data\n"


def test_the_finding_shrinks_and_its_scenario_reproduces_it(attempt):
    finding = attempt("unlink", "precious", f"{RUN} --node ./attempts.so --format json", 1).finding
    assert "reproduced the crash" in attempt("unlink", "precious", f"replay {finding['scenario']}", 1).text
    Path("expected.scn").write_text(Path(finding["scenario"]).read_text().replace("expect no violation", "expect death"))
    for options in ("", "--no-fork"):
        assert "reproduced the expected crash" in attempt("unlink", "precious", f"replay expected.scn {options}", 0).text


@pytest.mark.parametrize("when, arguments, status", [
    ("load", f"{RUN} --node ./attempts.so", 2),
    ("unload", f"{RUN} --node ./attempts.so", 2),
    ("stop", f"{RUN} --node ./attempts.so", 1),
    ("election", "replay elect.scn --node ./attempts.so", 1),
    ("election", "replay elect.scn --node ./attempts.so --no-fork", ABORTED),
    ("election", "bench --quick --node ./attempts.so", ABORTED),
    ("election", "check-node ./attempts.so", 1),
    ("election", "run --seeds 1..20 --node ./attempts.so --base hosted:raft", 1),
    ("election", "explore --node ./stepped.so --timeouts 1", 1),
    ("start", f"{RUN} --machine ./machine.so", 1),
    ("start", "check-machine ./machine.so", 1),
])
def test_each_command_confines_the_code(attempt, when, arguments, status):
    assert f"denied call: unlink precious{NO_FILE}" in attempt("unlink", "precious", arguments, status, when).text


@pytest.mark.parametrize("arguments", ["bench --quick", "replay elect.scn --no-fork"])
def test_without_a_worker_the_thread_that_has_loaded_the_library_runs_it(attempt, arguments):
    assert "denied call: unlink precious" in attempt("as-loader", "precious", f"{arguments} --node ./attempts.so", ABORTED).text


def test_raftsim_still_writes_its_own_files(attempt):
    attempt("read", "precious", "replay elect.scn --node ./attempts.so --no-fork --junit junit.xml --dump dump", 0)
    assert "<testsuite" in Path("junit.xml").read_text()
    assert Path("dump/n1/wal").stat().st_size > 0


@pytest.mark.parametrize("variable, status", [("BEFORE", 2), ("AT_STOP", 1)])
def test_a_program_and_its_children_are_confined(attempt, variable, status):
    result = attempt("", "", f"{RUN} --node ./program.sh --no-shrink", status, variables=f"{variable}='rm -r data/customers.db'")
    assert f"denied call: unlink data/customers.db{NO_FILE}" in result.text


def test_a_debugger_stops_at_the_call(attempt, sim):
    if not shutil.which("gdb"):
        pytest.skip("gdb is not installed")
    text = sim.shell("WHEN=election CALL=unlink TARGET=precious PORT=1 gdb -batch -ex 'set breakpoint pending on' -ex 'break make_call' "
                     "-ex run -ex 'delete' -ex continue -ex bt --args raftsim replay elect.scn --node ./attempts.so --no-fork").text
    assert "Breakpoint 1, " in text and "SIGABRT" in text and " in timer " in text


def test_without_landlock_raftsim_says_so_once(attempt, sim):
    result = sim.shell("cc no_landlock.c -o no_landlock && WHEN=election CALL=append TARGET=new PORT=1 ./no_landlock "
                       "raftsim run --seeds 1..9 -j 2 --steps 50 --node ./attempts.so --machine ./machine.so")
    assert result.text.count("cannot confine the node") == 1
    assert Path("new").exists()
