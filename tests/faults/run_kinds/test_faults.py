"""Every fault that a default campaign turns on for a node really happens. A new fault must be added to these tables."""

import shutil
from pathlib import Path

import pytest

from support import ROOT

CRASH, CUT = "crash", "packet dropped at a cut link"
SEEDS_MAX = {"library": 10000, "store": 10000, "executable": 600}  # The search ends once it has seen every fault.

# The label of each fault, and the action or the coverage point that shows it in a run in which it was chosen.
EVIDENCE = {
    "loss": "packet lost", "duplicate": "packet duplicated", "delay": "packet delayed", "partition": CUT, "heal": "heal",
    "sync-left": "sync of a part", "crash": CRASH, "pause": "pause NODE", "hang": "disk hangs", "stop": "stop NODE",
    "return": "stopped node started again", "fail": "write fails", "corrupt": "corrupt NODE",
    "corrupt-again": "several corruptions of one disk", "relapse": CRASH, "wipe": "wipe NODE", "unreadable": "disk NODE fail file",
    "upgrade": "upgrade NODE", "replace": "member replaced", "fail-start": "node gets a file error",
    "error-series": "node gets a file error",
    "interrupt": "recovery interrupted", "interrupt-writes": CRASH, "tear-again": "tear NODE write",
    "client-target": "command refused", "client-forget": "session opened", "client-pause": "clients pause",
    "change": "reconfigure", "operator-target": "change refused", "transfer": "transfer SOURCE -> NODE",
    "renew": "removed machine under a new id",
    "moment": "fault as a follower has synced", "snapshot-fault": "disk hangs", "topple": "fault as a leader takes office",
    "restart-voters": "voters restart during an election", "echo": "old packet duplicated during a read",
    "late-at-read": "late packet at a new leader", "isolation": "long isolation", "episode": CUT, "adversary": "run of the adversary",
    "reset": "disconnect NODE from SOURCE", "silence": "silence NODE from SOURCE", "long-outage": "suspend",
    "shutdown": "shutdown NODE", "final-shutdown": "shutdown NODE", "stall": "stall NODE", "rare-stall": "stall NODE", "stall-crash": CRASH,
    "round-crash": CRASH, "round-outage": CRASH, "round-pause": "pause NODE", "round-mute": "cut SIDE -> OTHER",
    "hold-vote": "late reply in a later candidacy", "hold-acknowledgement": "late reply in a later leadership", "pair": "pair of crashes",
    "round-rival": "two candidates of one term", "crash-voter": "crash just after a vote", "crash-rivals-voter": "crash just after a vote",
}

# The faults that need something, and the nodes that lack it. Their choices must never be made.
LACKS = {
    "leave and join": ("replace", "library store executable"),
    "decoded messages": ("round-rival crash-voter crash-rivals-voter", "library store"),
    "a launch after the start": ("fail-start error-series", "library store"),
    "a second build": ("upgrade", "library store executable"),
    "HOST_WIPES and HOST_LASTING_ERRORS": ("wipe unreadable", "library store executable"),
    "HOST_DISCONNECTS, HOST_SHUTDOWNS and HOST_TASKS": ("reset shutdown final-shutdown stall", "library store"),
    "the runtime of Go": ("rare-stall", "library store executable"),
    "links that are not ordered": ("duplicate", "store"),
    "several pending writes": ("sync-left", "store executable"),
    "sessions and an operator": ("client-forget change operator-target transfer renew", "store executable"),
    "roles or a log": ("restart-voters echo late-at-read episode snapshot-fault", "store executable"),
    "a named leader": ("topple", "store"),
    "corruption": ("corrupt-again relapse", "store executable"),
}


def create_server(sim):
    """The template gets a further write for each save, because `interrupt-writes` needs an event with three."""
    sim.run("new-node server server")
    source, flush = Path("server/server.py"), "            file.flush()\n"
    assert flush in source.read_text()
    source.write_text(source.read_text().replace(flush, f"{flush}            file.write(' ')\n{flush}"))


@pytest.mark.parametrize("node", ["library", "store", "executable"])
def test_every_fault_that_is_on_happens(sim, node):
    argument = {"library": "hosted:raft", "store": "./kv_store.so", "executable": "server/sample.server"}[node]
    if node == "executable":
        create_server(sim)
    lacked = {label for labels, nodes in LACKS.values() if node in nodes.split() for label in labels.split()}
    wanted = " ".join(f"'{label}={evidence}'" for label, evidence in EVIDENCE.items() if label not in lacked)
    # Like raftsim, the program looks for the SDK beside its own directory.
    Path("bin").mkdir()
    Path("sdk").symlink_to(ROOT / "sdk")
    shutil.copy(Path(shutil.which("raftsim")).resolve().parent / "tests/fault_census", "bin")
    out = sim.shell(f"bin/fault_census {argument} {SEEDS_MAX[node]} {wanted}").out
    rows = {label: [flag == "1" for flag in flags] for label, *flags in map(str.split, out.splitlines())}
    on = {label for label, (is_fault, is_on, _, _) in rows.items() if is_on and (is_fault or label in EVIDENCE)}
    assert len(on - lacked) > 20
    assert not on - set(EVIDENCE), "these faults are missing in the table"
    assert not {label for label in lacked if rows[label][2]}, "these faults were chosen although the node lacks what they need"
    assert not {label for label in on - lacked if not rows[label][3]}, "these faults are on, but never happen"
