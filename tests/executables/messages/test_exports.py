"""The exported scenario of a server with a decoder repeats its run, although TCP mixes packets with and without messages."""

import re

import pytest
from support.simulator import Simulator

NODE = "--node sample/sample.server"
QUICK_KINDS = ["swarm", "rounds", "silence", "disk-errors"]
OTHER_KINDS = ["calm", "lossy", "split", "crashy", "moves", "pairs",
               "reads", "changes", "load", "independent", "adversary", "mixed", "hot-key", "long-outage", "slow-links"]
# These kinds refuse --steps, so a short warm-up limits them.
LONG_KINDS = ["warm-up", "late-warm-up", "absence", "fill"]
# These kinds need snapshots, or the operations leave and join.
UNSUITABLE_KINDS = ["large-snapshot", "replacement"]


@pytest.fixture(autouse=True)
def tcp_server(sim: Simulator) -> None:
    sim.shell('raftsim new-node server sample && patch -s -p1 -d sample <"$ROOT/tests/executables/programs/tcp.patch"')


def steps_of(sim: Simulator, command: str) -> list[str]:
    """Returns the lines of the trace that show a packet or a reply."""
    result = sim.run(f"{command} {NODE} --trace")
    assert "does not repeat" not in result.err
    return re.findall(r"^.*(?:deliver|returns|succeeds).*", result.out, re.M)


def test_every_kind_of_run_is_listed(sim: Simulator) -> None:
    kinds = re.findall(r"^\S+", sim.run("list profiles").out, re.M)
    assert sorted(kinds) == sorted(QUICK_KINDS + OTHER_KINDS + LONG_KINDS + UNSUITABLE_KINDS)


@pytest.mark.parametrize("kind", QUICK_KINDS + [pytest.param(kind, marks=pytest.mark.full) for kind in OTHER_KINDS + LONG_KINDS])
def test_the_export_of_a_seed_has_its_steps(sim: Simulator, kind: str) -> None:
    """raftsim also compares the two runs itself, and would remark on a difference."""
    length = "--set warm-up=50" if kind in LONG_KINDS else "--steps 300"
    steps = steps_of(sim, f"run --nodes 3 --seed 1 {length} --profile {kind} --export run.scn")
    assert len(steps) > 100 and steps_of(sim, "replay run.scn") == steps


def test_a_broken_connection_loses_the_same_packets_in_a_recording(sim: Simulator) -> None:
    """Both kinds of packet are in flight to n2 when the first one finds it down."""
    lines = ["run 10ms", "elect n1", "run 500ms", "latency 30ms", "put n1 k1 v1", "run 40ms", "put n1 k1 v2", "run 25ms", "put n1 k1 v3",
             "run 20ms", "put n1 k1 v4", "run 2ms", "crash n2", "run 200ms", "restart n2", "run 300ms", ""]
    (sim.work / "crash.scn").write_text("\n".join(lines))
    steps = steps_of(sim, "replay crash.scn --export run.scn")
    assert re.search(r"drop n1 -> n2 append\n.*drop n1 -> n2\n|drop n1 -> n2\n.*drop n1 -> n2 append\n", (sim.work / "run.scn").read_text())
    assert steps_of(sim, "replay run.scn") == steps
