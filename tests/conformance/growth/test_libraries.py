"""check-node warns of a library whose idle cluster keeps growing."""

import re
import shlex

import pytest
from support.simulator import Simulator

NAME = 'char name[32]; snprintf(name, sizeof name, "%d-%d", (int)n->term, (int)n->ticks)'


def build(sim: Simulator, place: str, statements: str) -> str:
    threads = "-DHAS_THREADS" if re.search("pthread|socket|malloc", statements) else ""
    return sim.build("leaks", "node.so", f"{threads} -include stdio.h " + shlex.quote(f"-DAT_{place}={statements}"))


def warnings(sim: Simulator, node: str) -> list[str]:
    return [record["text"] for record in sim.json(f"check-node {node}").records("warning") if record["kind"] == "growth"]


def replay(sim: Simulator, node: str, statements: str, status: int) -> str:
    (sim.work / "idle.scn").write_text(statements.replace("; ", "\n") + "\n")
    return " ".join(sim.run(f"replay idle.scn --node {node}", status).text.split())


@pytest.mark.parametrize("place, statements, words", [
    ("HEARTBEAT", "keep(n, 24)", "the allocated memory of all nodes together went from"),
    ("HEARTBEAT", "persist(n, last(n) + 1)", "the used disk space of n1 went from"),
    ("HEARTBEAT", 'host->open(host, "wal", 0)', "the open descriptors of n1 went from .* by 20 each second"),
    ("HEARTBEAT", f"{NAME}; if (n->ticks % 60 == 0) host->close(host, host->open(host, name, HOST_CREATE))",
     "the files of n1 went from .* by 20 each minute"),
    ("HEARTBEAT", "host->set_timer(host, n->ticks, 3600000000)", "the timers of n1 went from"),
    ("HEARTBEAT", "for (uint64_t i = 0; i < n->ticks / 100; i++) replicate_to_all(n)", "the packets per second of n1 went from"),
    ("APPEND", "n->padding++", r"the bytes sent per second of n2 went from .* \(also growing: n3\)"),
    ("HEARTBEAT", "socket(AF_INET, SOCK_DGRAM, 0)", "the open sockets of n1 went from"),
    ("HEARTBEAT", "pthread_t t; if (n->ticks % 100 == 0) pthread_create(&t, NULL, rest, NULL)", "the threads of n1 went from"),
    ("HEARTBEAT", "void *volatile lost = malloc(64)", r"the allocated memory of n1 went from .* by 12\d\d bytes each second"),
])
def test_each_resource_is_watched(sim: Simulator, place: str, statements: str, words: str) -> None:
    out = replay(sim, build(sim, place, statements), "elect n1; run 1s; expect no growth within 160s", 1)
    assert re.search(words, out), out


@pytest.mark.parametrize("statements", [
    "",
    "if (n->ticks < 1000) keep(n, 1000)",
    "keep(n, 1000); if (n->ticks % 200 == 0) n->kept.size = 0",
    'if (n->ticks < 100) host->open(host, "wal", 0)',
    "free(malloc(n->ticks))",
    'int file = host->open(host, "mark", HOST_CREATE); char page[512] = {0};'
    "if (n->ticks % 4 == 0) host->pwrite(host, file, page, sizeof page, 0); host->close(host, file)",
])
def test_bounded_use_is_no_growth(sim: Simulator, statements: str) -> None:
    replay(sim, build(sim, "HEARTBEAT", statements), "elect n1; run 1s; expect no growth within 160s", 0)


@pytest.mark.parametrize("place, statements, words", [
    ("APPEND", "if (n->was_deposed) keep(n, 24)", "each second; replay it"),
    ("HEARTBEAT", "if (n->base > 0) keep(n, 24)", "each second; replay it"),
    ("HEARTBEAT", 'if (misses_peer(n)) host->set_timer(host, n->ticks, 3600000000)', r"while n\d is cut off; replay it"),
])
def test_check_node_warns_after_faults_and_without_a_member(sim: Simulator, place: str, statements: str, words: str) -> None:
    [warning] = warnings(sim, build(sim, place, statements))
    assert re.search(words, warning), warning
    growth, command = warning.removeprefix("an idle cluster keeps growing: ").split("; replay it: ")
    assert growth.split(" went ")[0] in sim.shell(command, 1).out
    sim.run("check-node ./node.so --warnings-as-errors", 3)


@pytest.mark.parametrize("node", ["./template.so", "hosted:raft", "raft"])
def test_correct_nodes_get_no_warning(sim: Simulator, node: str) -> None:
    assert warnings(sim, node) == []


def test_a_crash_of_an_idle_node_fails_check_node(sim: Simulator) -> None:
    node = build(sim, "HEARTBEAT", "keep(n, 50); if (n->kept.size > 100000) abort()")
    assert "in the test of an idle cluster; replay it" in sim.run(f"check-node {node}", 1).text


def test_the_workload_pauses_and_resumes(sim: Simulator) -> None:
    replay(sim, "raft", "workload rate 100/s clients 1; run 1s; expect no growth within 160s; expect not commit leader >= 150;"
           " run 2s; expect commit leader >= 150", 0)


@pytest.mark.parametrize("line", ["expect no growth", "expect not no growth", "run until no growth within 9s", "expect no growth for 9s"])
def test_the_condition_has_one_form(sim: Simulator, line: str) -> None:
    assert "only the form 'expect no growth within TIME'" in replay(sim, "raft", line, 2)
