"""Runtimes, coverage tools and sanitizers write their files, and their variables open no other file to the node."""

import os
import shutil
from pathlib import Path

import pytest

REPLAY = "replay elect.scn --node ./attempts.so"
PROGRAM = "replay elect.scn --node ./program.sh"


def counts_of_start_election(sim):
    lines = sim.shell("gcov --stdout counted.so-node.gcda").out.splitlines()
    return int(next(line for line in lines if "static void start_election" in line).split(":")[0])


@pytest.fixture
def counted(sim):
    sim.shell('cc --coverage -u __gcov_dump -u __gcov_reset -shared -fPIC -I"$ROOT/include" -I"$ROOT/sdk/c/include" '
              '"$ROOT/sdk/c/template/node.c" -o counted.so')
    return "replay elect.scn --node ./counted.so"


def test_gcov_adds_up_the_counts_of_two_commands(sim, attempt, counted):
    attempt("", "", counted, 0)
    first = counts_of_start_election(sim)
    attempt("", "", counted, 0)
    assert counts_of_start_election(sim) == 2 * first > 0


def test_gcov_obeys_its_variables(attempt, counted):
    stripped = len(Path.cwd().parts) - 2
    assert "profiling" not in attempt("", "", counted, 0, variables=f"GCOV_PREFIX=counts GCOV_PREFIX_STRIP={stripped}").text
    assert Path("counts", Path.cwd().name, "counted.so-node.gcda").stat().st_size > 0


def test_a_node_may_use_shared_memory(attempt):
    attempt("shell", 'file=$(mktemp -p /dev/shm) && rm "$file"', REPLAY, 0)


def test_a_file_that_no_tool_has_filled_is_removed_unless_it_was_there(attempt):
    Path("old.jfr").touch()
    attempt("", "", PROGRAM, 0, variables="JAVA_TOOL_OPTIONS=-XX:StartFlightRecording=filename=new.jfr,x=old.jfr")
    assert Path("old.jfr").exists() and not Path("new.jfr").exists()


@pytest.mark.parametrize("variables, place, file", [
    ("", "$LLVM_PROFILE_FILE", "default.profraw"),
    ("LLVM_PROFILE_FILE=deep/er/run.prof", "$LLVM_PROFILE_FILE", "deep/er/run.prof"),
    ("LLVM_PROFILE_FILE=%m.profraw", "$LLVM_PROFILE_FILE", "[0-9]*-%m.profraw"),
    ("", "$COVERAGE_FILE.host.7", ".coverage.host.7"),
    ("COVERAGE_FILE=$PWD/lines", "$COVERAGE_FILE", "lines"),
    ("GOCOVERDIR=.", "$GOCOVERDIR/covcounters.1", "covcounters.1"),
    ("JAVA_TOOL_OPTIONS=-XX:StartFlightRecording=filename=a.jfr,duration=1s", "a.jfr", "a.jfr"),
    ("JDK_JAVA_OPTIONS=-javaagent:jacoco.jar=destfile=jacoco.exec", "jacoco.exec", "jacoco.exec"),
    ("", """$(echo "$JDK_JAVA_OPTIONS" | sed 's/.*ErrorFile="//; s/".*//')""", "hs_err_pid%p.log"),
    ("LSAN_OPTIONS=a=1:log_path=\\'my\\ log\\':b=2", """$(echo "$LSAN_OPTIONS" | cut -d "'" -f 2).7""", "my log.7"),
])
def test_the_file_of_a_tool_arrives(attempt, monkeypatch, variables, place, file):
    monkeypatch.setenv("BEFORE", f'echo data >"{place}"')
    attempt("", "", PROGRAM, 0, variables=variables)
    assert [path.read_text() for path in Path().glob(file)] == ["data\n"]


def test_a_file_that_cannot_be_delivered_is_named(attempt):
    result = attempt("shell", "echo data >$LLVM_PROFILE_FILE", REPLAY, 0, variables="LLVM_PROFILE_FILE=/dev/full")
    assert "cannot write /dev/full: " in result.err


@pytest.mark.parametrize("variable", [
    "GCOV_PREFIX=.", "PYTHONPYCACHEPREFIX=.", "XDG_CACHE_HOME=.", "GOCOVERDIR=.", "LLVM_PROFILE_FILE=pre", "COVERAGE_FILE=pre",
    "ASAN_OPTIONS=log_path=pre", "JAVA_TOOL_OPTIONS=x=folder.jfr",
])
def test_the_variable_of_a_tool_opens_no_other_file(attempt, variable):
    Path("folder.jfr").symlink_to("data")
    attempt("", "", PROGRAM, 2, variables=f"PYTHONDONTWRITEBYTECODE= {variable} BEFORE='rm precious || rm data/customers.db'")


def test_ubsan_writes_its_log(sim, attempt):
    sim.build("attempts", "checked.so", "-fsanitize=undefined")
    attempt("overflow", "", "replay elect.scn --node ./checked.so", 1, variables="UBSAN_OPTIONS=log_path=logs/ubsan")
    assert "signed integer overflow" in next(Path("logs").glob("ubsan.*")).read_text()
    assert "signed integer overflow" in attempt("overflow", "", "replay elect.scn --node ./checked.so", 1,
                                                variables="UBSAN_OPTIONS=log_path=stderr").err


def test_asan_writes_its_log_and_inspects_all_threads(sim, attempt):
    sim.build("attempts", "checked.so", "-fsanitize=address")
    asan = f"env LD_PRELOAD={sim.shell('cc -print-file-name=libasan.so').out.strip()}"
    attempt("overrun", "", "replay elect.scn --node ./checked.so", 1, variables="ASAN_OPTIONS=log_path=report", system=asan)
    assert "heap-buffer-overflow" in next(Path().glob("report.*")).read_text()
    assert attempt("read", "precious", "replay elect.scn --node ./checked.so", 0, system=asan).err == ""


def test_a_program_with_asan_starts(sim, attempt):
    sim.shell("echo 'int main(void) { return 0; }' | cc -fsanitize=address -x c - -o checked")
    attempt("", "", PROGRAM, 0, variables="BEFORE=./checked")


@pytest.mark.parametrize("variables, cache", [
    ("XDG_CACHE_HOME=$PWD/caches", "caches"), ("XDG_CACHE_HOME= HOME=$PWD", ".cache"), ("PYTHONPYCACHEPREFIX=prefix", "prefix"),
])
def test_python_keeps_its_bytecode_in_a_cache(attempt, variables, cache):
    attempt("", "", PROGRAM, 0, variables=f"PYTHONDONTWRITEBYTECODE= {variables}")
    assert list(Path(cache, "raftsim/python").rglob("raftsim/__init__.*.pyc"))


@pytest.mark.parametrize("variables", ["PYTHONDONTWRITEBYTECODE=1", "PYTHONDONTWRITEBYTECODE= XDG_CACHE_HOME=precious",
                                       "PYTHONDONTWRITEBYTECODE= XDG_CACHE_HOME= HOME=$PWD/new"])
def test_without_a_cache_python_reads_the_bytecode_beside_its_sources(attempt, monkeypatch, variables):
    monkeypatch.setenv("STATEMENT", "import sys; assert sys.pycache_prefix is None")
    attempt("", "", PROGRAM, 0, variables=variables)


def test_the_map_for_perf_is_written(attempt):
    variables = "PYTHONPERFSUPPORT=1 AT_ELECTION='echo map >/tmp/perf-$LEADER.map; echo /tmp/perf-$LEADER.map'"
    result = attempt("", "", f"{PROGRAM} --trace", 0, variables=variables)
    path = next(word for word in result.out.split() if word.startswith("/tmp/perf-"))
    assert Path(shutil.move(path, "map")).read_text() == "map\n" and not os.path.exists(path)
