import errno
import platform
import shutil
import signal
from pathlib import Path

import pytest

RUN = "run --seed 1 --nodes 3 --steps 50 --no-shrink"
REPLAY = "replay elect.scn --node ./attempts.so"
ABORTED = 256 - signal.SIGABRT  # The status of the listener if raftsim itself has died.
WAYS_OUT = "or run it with threads or as an executable"
NO_FILE = f'the node got "Permission denied": raftsim lets it change no real file, so use the host\'s file calls, {WAYS_OUT}'
NO_SOCKET = f'the node got "Network is unreachable": raftsim lets it use no real socket, so use the host\'s send call, {WAYS_OUT}'
SECCOMP, LANDLOCK_CREATE_RULESET, LANDLOCK_RESTRICT_SELF = {"x86_64": 317, "aarch64": 277}[platform.machine()], 444, 446


@pytest.mark.parametrize("call, target", [
    ("append", "precious"), ("append", "data/../new"), ("create", "new"), ("empty", "precious"), ("truncate", "precious"),
    ("reopen", "precious"), ("mkdir", "new/"), ("rmdir", "data/empty"), ("unlink", "precious"), ("unlinkat", "customers.db"),
    ("replace", "precious"), ("symlink", "new"), ("mkfifo", "new"), ("touch", "precious"), ("through-link", "precious"),
])
def test_a_change_of_a_file_fails_and_the_crash_says_why(attempt, call, target):
    assert NO_FILE in attempt(call, target, REPLAY, 1).out


@pytest.mark.parametrize("call, target", [
    ("link", "precious"), ("setxattr", "precious"), ("flags", "precious"), ("thread", "precious"), ("shell", "rm data/customers.db"),
])
def test_another_change_of_a_file_fails(attempt, call, target):
    assert "SIGABRT" in attempt(call, target, REPLAY, 1).out


@pytest.mark.parametrize("call", ["chmod", "fchmod", "chown", "utime", "futimens", "link-times"])
def test_a_change_of_a_mode_an_owner_or_a_time_has_no_effect(attempt, call):
    attempt(call, "precious", REPLAY, 0)


@pytest.mark.parametrize("call", ["sendto", "sendmsg", "sendmmsg", "connect", "connect6", "bind", "bind-local", "listen"])
def test_a_socket_gets_no_peer_and_the_crash_says_why(attempt, call):
    assert NO_SOCKET in attempt(call, "", REPLAY, 1).out


@pytest.mark.parametrize("call", ["unlink", "sendto"])
def test_a_node_that_survives_the_error_passes(attempt, call):
    assert "got" not in attempt(call, "precious", f"{RUN} --node ./attempts.so --warnings-as-errors", 0, variables="").text


def test_a_later_violation_cites_the_error_that_the_node_has_ignored(sim, attempt):
    sim.build("attempts", "forgetful.so", "-DFORGETS")
    Path("restart.scn").write_text("cluster 3\nmode manual\nelect n1\nsettle\ncrash n1\nrestart n1\n")
    for call, target, is_cited in ("append", "new", True), ("read", "precious", False):
        finding = attempt(call, target, "replay restart.scn --node ./forgetful.so --format json", None, variables="").records("scenario")[0]
        assert finding["outcome"] != "held" and "Permission denied" not in finding["text"]
        assert (NO_FILE in [evidence["text"] for evidence in finding["evidence"]]) == is_cited


def test_the_error_of_a_call_outside_of_the_node_is_not_cited(attempt):
    assert "Permission denied" not in attempt("unlink", "precious", REPLAY, 1, when="load", variables="THEN_ABORTS=1").text


@pytest.mark.parametrize("call, target", [
    ("read", "precious"), ("mkdir", "data"), ("append", "/dev/null"), ("append", "/dev/stderr"), ("write", "/proc/self/comm"),
    ("tmpfile", ""), ("io_uring", ""), ("socketpair", ""), ("names", ""), ("interfaces", ""), ("semaphore", ""), ("signals", ""),
    ("shell", "mkdir -p $TMPDIR/a/b && echo x >$TMPDIR/a/b/c && ln $TMPDIR/a/b/c $TMPDIR/a/$$ && cp -p precious $TMPDIR"),
])
def test_a_harmless_call_works(attempt, call, target):
    attempt(call, target, REPLAY, 0)


def test_a_node_may_open_the_file_that_is_its_standard_error(attempt):
    attempt("append", "/dev/stderr", f"{REPLAY} 2>log", 0)
    assert "appended" in Path("log").read_text()


def test_a_project_in_shared_memory_is_confined_too(sim):
    sim.build("attempts")
    sim.shell("cd $(mktemp -d -p /dev/shm) && trap 'rm -r $PWD' EXIT && touch precious && "
              f"WHEN=election CALL=unlink TARGET=precious PORT=1 raftsim {RUN} --node $OLDPWD/attempts.so && test -e precious")


def test_the_finding_shrinks_and_its_scenario_reproduces_it(attempt):
    finding = attempt("unlink", "precious", "run --seed 1 --nodes 3 --steps 50 --node ./attempts.so --format json", 1).finding
    assert NO_FILE in finding["text"]
    assert "reproduced the crash" in attempt("unlink", "precious", f"replay {finding['scenario']}", 1).text


@pytest.mark.parametrize("when, arguments, status", [
    ("load", f"{RUN} --node ./attempts.so", ABORTED),
    ("unload", f"{RUN} --node ./attempts.so", ABORTED),
    ("stop", f"{RUN} --node ./attempts.so", 1),
    ("election", f"{REPLAY} --no-fork", ABORTED),
    ("election", "bench --quick --node ./attempts.so", ABORTED),
    ("election", "check-node ./attempts.so", 1),
    ("election", "run --seeds 1..20 --node ./attempts.so --base hosted:raft", 1),
    ("election", "explore --node ./stepped.so --timeouts 1", 1),
    ("start", f"{RUN} --machine ./machine.so", 1),
    ("start", "check-machine ./machine.so", 1),
])
def test_each_command_confines_the_code(attempt, when, arguments, status):
    """The node dies only if its call has failed."""
    attempt("unlink", "precious", arguments, status, when)


@pytest.mark.parametrize("variables, status", [("MUST_WORK=1", ABORTED), ("MUST_WORK=exit", 7)])
def test_a_library_that_dies_of_the_error_while_it_loads_is_told_why(attempt, variables, status):
    assert f"cannot load the library: {NO_FILE}" in attempt("unlink", "precious", REPLAY, status, "load", variables).err


@pytest.mark.parametrize("arguments", ["bench --quick", "replay elect.scn --no-fork"])
def test_without_a_worker_the_thread_that_has_loaded_the_library_runs_it(attempt, arguments):
    assert "as-loader failed: Permission denied" in attempt("as-loader", "precious", f"{arguments} --node ./attempts.so", ABORTED).text


def test_raftsim_still_writes_its_own_files(attempt):
    attempt("read", "precious", f"{REPLAY} --no-fork --junit junit.xml --dump dump", 0)
    assert "<testsuite" in Path("junit.xml").read_text()
    assert Path("dump/n1/wal").stat().st_size > 0


def test_a_program_that_cannot_start_is_told_why(attempt):
    assert NO_FILE in attempt("", "", f"{RUN} --node ./program.sh", 2, variables="BEFORE='rm data/customers.db'").err


def test_a_finding_cites_the_error_that_a_program_has_only_printed(attempt):
    variables = "AT_ELECTION='rm precious; true' LATER_FAILS=1"
    finding = attempt("", "", f"{RUN} --node ./program.sh --format json", 1, variables=variables).finding
    assert NO_FILE in [evidence["text"] for evidence in finding["evidence"]]


@pytest.mark.parametrize("statement, advice", [
    ("open('new', 'w')", NO_FILE),
    ("import socket; socket.create_connection(('127.0.0.1', int(os.environ['PORT'])))", NO_SOCKET),
    ("import socket; socket.socket(socket.AF_UNIX).bind('socket')", NO_SOCKET),
    ("import sqlite3; sqlite3.connect('new').execute('create table t (x)')", WAYS_OUT),
])
def test_the_exception_of_a_program_says_why(attempt, monkeypatch, statement, advice):
    monkeypatch.setenv("STATEMENT", statement)
    assert advice in " ".join(attempt("", "", "replay elect.scn --node ./program.sh", 1).out.split())


def test_the_probes_and_temporary_files_of_a_program_work(attempt, monkeypatch):
    monkeypatch.setenv("STATEMENT", """if True:
        import contextlib, ctypes, multiprocessing, pathlib, shutil, socket, tempfile
        with contextlib.suppress(OSError), socket.socket(socket.AF_INET6) as probe:
            probe.bind(("::1", 0))
        socket.getaddrinfo("localhost", 7000), socket.if_nameindex(), multiprocessing.Value("i", 0)
        pathlib.Path("no-such.lock").unlink(missing_ok=True)
        directory = pathlib.Path(tempfile.mkdtemp())
        (directory / "touched").touch()
        os.rename(directory / "touched", directory / "moved")
        shutil.copytree("data", directory / "copy")
        assert ctypes.CDLL(None).tmpfile() != 0""")
    attempt("", "", "replay elect.scn --node ./program.sh", 0)


def test_a_debugger_stops_at_the_call(attempt, sim):
    if not shutil.which("gdb"):
        pytest.skip("gdb is not installed")
    text = sim.shell("WHEN=election CALL=unlink TARGET=precious PORT=1 MUST_WORK=1 gdb -batch -ex 'set breakpoint pending on' "
                     f"-ex 'break make_call' -ex run -ex 'delete' -ex continue -ex bt --args raftsim {REPLAY} --no-fork").text
    assert "Breakpoint 1, " in text and "SIGABRT" in text and " in timer " in text


# ---- other systems ----

@pytest.fixture
def without(sim):
    sim.shell("cc without_call.c -o without_call")
    return lambda call, error: f"./without_call {call} {error}"


@pytest.mark.parametrize("call, error, cause", [
    (LANDLOCK_CREATE_RULESET, errno.ENOSYS, "this Linux, or a tool around raftsim, lacks Landlock"),
    (LANDLOCK_CREATE_RULESET, errno.EOPNOTSUPP, "Linux was started without Landlock"),
    (LANDLOCK_CREATE_RULESET, errno.EPERM, "a sandbox around raftsim forbids Landlock"),
    (LANDLOCK_RESTRICT_SELF, errno.E2BIG, "too many sandboxes already use Landlock (landlock_restrict_self"),
])
def test_without_landlock_one_warning_names_the_cause_and_sockets_still_fail(attempt, without, call, error, cause):
    result = attempt("sendto", "", "run --seeds 1..9 -j 2 --no-shrink --node ./attempts.so --machine ./machine.so", 1,
                     system=without(call, error))
    assert result.err.count("cannot confine the node") == 1 and f"so it can change real files: {cause}" in result.err
    assert NO_SOCKET in " ".join(result.out.split())


def test_without_seccomp_one_warning_says_so_and_files_stay(attempt, without):
    result = attempt("unlink", "precious", REPLAY, 1, system=without(SECCOMP, errno.EPERM))
    assert result.err.count("cannot confine the node") == 1 and "so it can use real sockets" in result.err
    assert "a sandbox around raftsim forbids seccomp" in result.err


@pytest.mark.parametrize("call", ["unlink", "sendto"])
def test_the_listener_of_another_filter_does_no_harm(attempt, without, call):
    assert "cannot confine" not in attempt(call, "precious", REPLAY, 1, system=without(1000, "listener")).text


@pytest.mark.parametrize("call, advice", [("truncate", NO_FILE), ("empty", NO_FILE), ("move", "before Linux 5.19")])
def test_the_first_version_of_landlock(attempt, other_landlock, call, advice):
    variables = f"MUST_WORK=1 LD_PRELOAD={other_landlock} LANDLOCK_VERSION=1"
    assert advice in attempt(call, "precious", REPLAY, 1, variables=variables).out
