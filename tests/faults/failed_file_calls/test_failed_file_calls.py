"""Each shrunk scenario has the error that its bug needs."""

import re

LOST_WRITE = "commit-quorum/* or committed-durability/* or promise-durable/*"


def test_a_careful_node_survives_many_errors(sim):
    counts = sim.json("run --node ./careful.so --seeds 1..200 --profile crashy --set file-errors=on --coverage").summary["sometimes"]
    assert counts["write fails"] > 20
    assert counts["disk full"] > 20


def test_a_sync_fails(sim):
    scenario = sim.shrink("--node ./unrepaired.so --set file-errors=on", LOST_WRITE, 441)
    assert re.search(r"disk n\d fail sync", scenario.read_text())


def test_a_full_disk_takes_a_part_of_a_write(sim):
    """A follower that has lost an acknowledged entry can also stall its leader, so that check is off."""
    scenario = sim.shrink("--node ./short_count.so --set file-errors=on --check all,-progress", LOST_WRITE, 83)
    assert re.search(r"disk n\d full.* free \d+", scenario.read_text())
