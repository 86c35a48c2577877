"""sim/run/scenario/tests/test_empty_lines.c has every condition of a library."""

import resource

import pytest
from support.simulator import Simulator

LED = "elect n1\nrun 200ms\n"
WRITTEN = LED + 'propose n1 "x=1"\nexpect applied all has "x=1" within 1s\n'
TWICE = WRITTEN + 'isolate n1\npropose n1 "x=1"\n'
REFUSED = WRITTEN + 'crash n2\nisolate n2\nrestart n2\npropose n2 "x=1"\n'  # n2 knows no leader.
LACKING = LED + 'isolate n2\npropose n1 "x=1"\nexpect not applied n2 has all\n'
NEVER = "that was never otherwise"
NO_ANSWER = "the line tests nothing, because n2 has answered no local get"
LAST, EACH = "no result from before the last time counts", "each of them counts"

# Each scenario has a part of its explanation, or None if it passes.
COMMON = {
    LED + 'propose n1 "x=1"\nexpect not committed "x=1" within 1s': NEVER,
    LED + 'propose n1 "x=1"\nrun until not acknowledged all': NEVER,
    LED + 'isolate n3\npropose n1 "x=1"\nexpect not applied n3 has "x=1" within 1s': NEVER,
    LED + 'isolate n3\npropose n1 "x=1" "x=2"\nexpect not applied n3 has all for 100ms': None,
    LED + 'propose n1 "x=1" "x=2"\nexpect not applied n3 has all for 1s': "after 0.",
    TWICE + 'expect acknowledged "x=1" within 100ms': LAST,
    TWICE + 'expect committed "x=1" within 100ms': LAST,
    TWICE + 'expect applied n2 has "x=1" within 100ms': LAST,
    TWICE + 'expect not acknowledged "x=1"': EACH,
    TWICE + 'expect not committed "x=1"': EACH,
    TWICE.replace("applied all has", "acknowledged") + 'expect not applied n1 has "x=1" for 100ms': EACH,
    WRITTEN + 'propose n1 "x=1"\nexpect applied all has all within 1s\nexpect acknowledged all': None,
    LED + 'isolate n2\npropose n1 "x=1"\npropose n2 "x=1"\nexpect applied n3 has all within 1s\nexpect acknowledged all': None,
    WRITTEN + 'isolate n1\npropose n1 c0.1\nexpect committed all within 100ms': "expected committed all",
    WRITTEN + "crash n2\nrestart n2\nisolate n2\nexpect applied n2 has all": "expected applied n2 has all",
    WRITTEN + "expect applied n2 has all\ncrash n2\nexpect not applied n2 has all": "the line tests nothing, because n2 is down",
    LED + 'crash n1\npropose n1 "x=1"\nexpect not committed all\nexpect no violation': 'because "x=1" was not proposed',
}
# The leader acknowledges a command before it applies it.
OF_LATE_APPLY = {
    WRITTEN + "snapshot n1\nexpect log n1 has all for 100ms": "n1 holds no entry",
    LED + 'propose n1 "x=1"\nrun until acknowledged all\nexpect not applied n1 has all for 10ms': "n1 has executed",
    LED + 'propose n1 "x=1"\nrun until acknowledged all\npropose n2 "x=1"\nexpect acknowledged all': LAST,
    LED + 'propose n1 "x=1"\nrun until acknowledged all\nexpect applied n1 nothing': None,
}
OF_A_STORE = {
    LED + 'crash n2\nisolate n2\nrestart n2\npropose n2 "x=1"\nrun 50ms\npropose n1 "x=1"\nexpect refused all': "expected refused all",
    LACKING + "crash n2\nrestart n2\npause n2\nexpect not applied n2 has all": NO_ANSWER,
    LACKING + "pause n2\nrun 20ms\nexpect not applied n2 has all": None,
    REFUSED + "expect acknowledged all within 100ms": LAST,
    REFUSED + "expect refused all within 1s\nexpect acknowledged all": None,
    REFUSED + 'expect refused all within 1s\nheal\nrun 1s\npropose n1 "x=1"\nexpect not refused all': None,
    LED + "expect not result n1 k1 ok": "the line tests nothing, because n1 has had no request for k1",
    LED + "expect not result n1 k1 v1 for 10ms": "the line tests nothing, because n1 has had no request for k1",
    LED + "expect not watched w1 v1": "the line tests nothing, because there is no watch w1",
    LED + "crash n1\nread n1 r1\nexpect not read r1 served\nexpect no violation": "the line tests nothing, because no recent request",
    LED + "put n1 k1 v1\nexpect result n1 k1 pending within 1s": NEVER,
    LED + "put n1 k1 v1\nexpect not result n1 k1 pending within 1s\nexpect not result n1 k1 refused": None,
    LED + "get n1 k1\nexpect not result n1 k1 v1 within 1s": NEVER,
    LED + "watch n1 w1\nput n1 k1 v1\nexpect not watched w1 v1 within 1s": NEVER,
    LED + "watch n1 w1\nexpect not watched w1 v1 for 10ms": None,
    WRITTEN + 'read n1 r1\nrun until read r1 served\npropose n1 "x=1"\nexpect read r1 "x=1"': None,
    WRITTEN + 'pause n2\npropose n1 "x=2"\nexpect not applied n2 has "x=2"': NO_ANSWER,
    WRITTEN + 'isolate n2\npropose n1 "x=2"\nexpect not applied n2 has "x=2"\npause n2\nrun 1s\nexpect not applied n2 has "x=2"': NO_ANSWER,
    WRITTEN + 'pause n2\npropose n1 "x=2"\nexpect not applied n2 "x=1" "x=2"': NO_ANSWER,
    WRITTEN + 'propose n1 "x=2"\nexpect not applied n2 "x=1" "x=2"\nexpect applied all "x=1" "x=2" within 1s': None,
}


@pytest.mark.parametrize("node, cases", [("template", COMMON), ("late_apply", OF_LATE_APPLY), ("kv_store", COMMON | OF_A_STORE)])
def test_lines_mean_the_same_for_a_library_and_a_store(sim: Simulator, node: str, cases: dict[str, str | None]) -> None:
    (sim.work / "cases").mkdir()
    for number, lines in enumerate(cases):
        (sim.work / f"cases/{number:02}.scn").write_text(lines + "\n")
    records = sim.json(f"replay cases --node ./{node}.so -j 1", 1).records("scenario")
    for record, (lines, says) in zip(records, cases.items(), strict=True):
        assert record["outcome"] == ("held" if says is None else "unmet"), lines
        assert (says or "") in record.get("text", ""), lines


def test_a_commit_and_its_application_are_seen_apart(sim: Simulator, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("VARIANT", "ticks late_apply")
    (sim.work / "test.scn").write_text(LED + 'propose n1 "x=1"\nrun until committed all\nexpect not applied n1 has all for 100ms\n')
    assert "but after 0." in sim.run("replay test.scn --node ./variant.so", 1).text


def test_a_node_may_lead_from_its_start(sim: Simulator) -> None:
    (sim.work / "test.scn").write_text("cluster 1\nrun until leader\n")
    assert ": 0 steps" in sim.run("replay test.scn --node ./leads_at_once.so").text


def cpu_seconds(sim: Simulator, lines: str, node: str) -> float:
    (sim.work / "timed.scn").write_text(lines)
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    sim.run(f"replay timed.scn --node {node} -j 1")
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def test_a_long_list_costs_little_more_than_its_last_command(sim: Simulator) -> None:
    """A scan of the list after each event takes 30 times as long."""
    lines, node = (sim.work / "long_list.scn").read_text(), sim.build("template")
    assert cpu_seconds(sim, lines, node) < 5 * cpu_seconds(sim, lines.replace("has all", 'has "x=100"'), node)


def test_so_does_the_history_of_a_store(sim: Simulator) -> None:
    writes = "".join(f'propose n1 "x={first}".."x={first + 9}"\nrun 50ms\n' for first in range(0, 400, 10))
    lines, node = f'{LED}{writes}expect applied all "x=0".."x=399" within 1s for 10s\n', sim.build("kv_store")
    assert cpu_seconds(sim, lines, node) < 5 * cpu_seconds(sim, lines.replace('"x=0".."x=399"', '"x=399"'), node)
