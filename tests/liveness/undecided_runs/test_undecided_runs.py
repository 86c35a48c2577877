"""The campaign has 100 seeds, so a number of runs is also their share in percent."""

import re
import shutil
from pathlib import Path

import pytest

from support import DATA

RUN = "run --node ./long_log.so --steps 50 --profile calm --check all,-progress --seeds 1..100"


@pytest.fixture
def seeds(sim):
    """The seeds of the undecided runs. With a share of 0, each is a finding."""
    result = sim.json(f"{RUN} --max-undecided 0 --keep-going", 3)
    assert result.summary["failures"] == len(result.findings) >= 5
    assert all(finding["kind"] == "undecided" and finding["nodes"] == 5 for finding in result.findings)
    return [finding["seed"] for finding in result.findings]


def assert_only_counted(result, seeds):
    assert result.findings == []
    assert [result.summary[key] for key in ("runs", "failures", "undecided")] == [100, 0, len(seeds)]
    assert result.summary["first_undecided"]["seed"] == seeds[0]


def test_within_the_share_they_are_a_note(sim, seeds):
    assert_only_counted(sim.json(f"{RUN} --max-undecided {len(seeds)}"), seeds)
    text = sim.run(f"{RUN} --max-undecided {len(seeds)} --junit few.xml").text
    assert f"note: {len(seeds)} runs ended undecided at a limit of raftsim, first at seed {seeds[0]}: " in text
    assert f"{100 - len(seeds)} passed" in text
    assert re.search('name="undecided".*<skipped', Path("few.xml").read_text())
    if not shutil.which("xmllint"):
        pytest.skip("xmllint is not installed")
    sim.shell(f"xmllint --noout --schema '{DATA}/junit.xsd' few.xml")


def test_above_the_share_they_are_an_error(sim, seeds):
    result = sim.json(f"{RUN} --max-undecided {len(seeds) - 1}", 3)
    assert_only_counted(result, seeds)
    assert result.records("error")[0]["kind"] == "undecided"
    text = sim.run(f"{RUN} --junit many.xml", 3).text
    assert f"{len(seeds)} of 100 runs ended at a limit of raftsim, more than the 1 % of --max-undecided" in text
    assert "more than the 1 % of --max-undecided" in Path("many.xml").read_text()


def test_the_printed_command_shows_a_run_whose_trace_does_not_blame_the_node(sim):
    command = re.search("; reproduce: (.*)", sim.run(RUN, 3).text)[1]
    trace = sim.shell(f"{command} --trace --last 3", 3).text
    assert "a log that is longer than the simulator can hold (1024 entries)" in trace
    assert "outgrows the simulator" in trace
    assert "breaks the contract" not in trace


def test_shards_leave_the_share_to_the_merge(sim, seeds):
    for shard in (1, 2):
        sim.run(f"{RUN} --shard {shard}/2 --format json >{shard}.json")
    assert_only_counted(sim.json("merge 1.json 2.json", 3), seeds)
    assert_only_counted(sim.json(f"merge 1.json 2.json --max-undecided {len(seeds)}"), seeds)


def test_a_known_finding_accepts_them(sim, seeds):
    summary = sim.json(f"{RUN} --known known.txt").summary
    assert (summary["known"], summary["undecided"]) == (len(seeds), 0)


def test_an_undecided_scenario_does_not_make_its_entry_stale(sim, seeds):
    sim.run(f"{RUN} --seed {seeds[0]} --export long.scn", 3)
    Path("entry.txt").write_text("vote-once/* | Another bug | long.scn\n")
    text = sim.run(f"{RUN} --nodes 3 --seeds 1..2 --known entry.txt", 3).text
    assert "long.scn now fails with undecided" in text and "stale" not in text


def test_a_run_that_is_undecided_for_another_reason_is_a_finding_at_any_share(sim):
    options = "--set heartbeat=400ms --set election-min=150ms --max-undecided 100"
    seed = sim.search(options, lambda finding: finding["kind"] == "undecided", 2)["seed"]
    assert sim.json(f"run {options} --seeds {seed}..{seed + 1}", 3).finding["kind"] == "undecided"


STOPPED = "raftsim stopped the clients at 768 entries, because it holds at most 1024"


WORKLOAD = "cluster 3\nworkload rate 100/s clients 2\nrun 30s\n"


def test_an_expectation_that_lacked_its_clients_does_not_blame_the_node(sim):
    Path("long.scn").write_text(f"{WORKLOAD}expect commit leader >= 2000\n")
    assert "stopped" not in sim.run("replay long.scn --node hosted:raft").text
    assert STOPPED in sim.run("replay long.scn --node hosted:raft+no-snapshots", 3).out


def test_a_scenario_that_passes_without_them_says_so(sim):
    Path("long.scn").write_text(f"{WORKLOAD}expect leader any\n")
    assert "note: long.scn: raftsim stopped the workload at 768 entries" in sim.run("replay long.scn --node hosted:raft+no-snapshots").err


def test_the_default_lengths_may_end_at_a_full_log(sim):
    assert sim.json("run --node hosted:raft+no-snapshots --profile load --seeds 1..40").summary["undecided"] == 0
    sim.run("check-node hosted:raft+no-snapshots")


def test_a_seed_whose_clients_were_stopped_does_not_pass(sim):
    run = "run --profile calm --nodes 3 --set client=1ms --seeds 1..2 --steps 50000"
    sim.run(f"{run} --node hosted:raft")
    out = sim.run(f"{run} --node hosted:raft+no-snapshots", 3).out
    assert STOPPED in out and "up to 50000 steps with faults" in out
