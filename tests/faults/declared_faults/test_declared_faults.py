"""The warning needs 1,000 seeds of the default profile."""

import re
from pathlib import Path

import pytest

RUN = "run --node ./all_faults.so --steps 250 --no-shrink"


def warnings(result):
    return [warning for warning in result.records("warning") if warning["kind"] == "fault"]


def missed(result):
    return [re.search("declares (.*),", warning["text"])[1] for warning in warnings(result)]


def test_a_missed_fault_is_a_warning_that_a_merge_keeps_if_all_shards_have_it(sim):
    whole = sim.json(f"{RUN} --seeds 1..1000")
    assert missed(whole) == ["hung disks"]
    Path("whole.json").write_text(whole.out)
    assert "the node declares hung disks, but this fault never happened" in sim.run("merge whole.json").text
    sim.run("merge whole.json --warnings-as-errors", 3)

    # These shards are too short for a warning of their own.
    for shard in (1, 2):
        sim.run(f"{RUN} --seeds 1..20 --shard {shard}/2 --format json >{shard}.json")
    sim.shell("grep 'hung disks, but' whole.json >>1.json")
    assert missed(sim.json("merge 1.json 2.json")) == []
    sim.shell("grep 'hung disks, but' whole.json >>2.json")
    assert missed(sim.json("merge 1.json 2.json")) == ["hung disks"]


def test_the_core_gets_all_of_its_faults(sim):
    assert missed(sim.json("run --node hosted:raft --seeds 1..1000 --steps 250")) == []


def test_a_single_node_has_no_follower_to_wipe_and_no_connection(sim):
    """A setting may have ruled a fault out, so these are notes."""
    notes = sim.json(f"{RUN} --seeds 1..1000 --nodes 1 --set file-errors=off --warnings-as-errors").summary["notes"]
    assert re.findall("declares (.*),", "\n".join(notes)) == ["file errors", "hung disks", "wipes", "disconnects", "lasting errors"]


@pytest.mark.parametrize("options", ["--seeds 1..100 --warnings-as-errors", "--seeds 1..1000 --nodes 1 --profile calm"])
def test_a_short_or_calm_campaign_need_not_have_every_fault(sim, options):
    assert missed(sim.json(f"{RUN} {options}")) == []
