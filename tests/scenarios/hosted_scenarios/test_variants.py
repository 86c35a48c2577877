"""The words of VARIANT are those of tests/data/variant.c."""

import re

import pytest

UNUSUAL = "level0 seconds ticks unlabelled"
REPLAY = 'replay "$ROOT/scenarios" --node ./variant.so --format json'
# A warning needs 30 runs with an attempt, and nearly every seed has one.
COMPACTING = "run --node ./variant.so --seeds 1..80 --steps 300 --profile calm --set compact-after=2"


def run_as(sim, variant, arguments, status=0):
    return sim.shell(f"VARIANT='{variant}' raftsim {arguments}", status)


@pytest.mark.parametrize("variant, passed, advice, texts", [
    ("", 20, "if your Raft has membership changes, .* HOST_MEMBERSHIP$",
     ["level 2: ", "checks that are off: ", "match-truth", "for level 3: ", "not declared, so not tested: HOST_MEMBERSHIP"]),
    ("level1 no_power_loss", 17, "report commit, ", ["for level 2: ", "not before: needs synced writes"]),
    (UNUSUAL, 14, "report role, ", ["level 0: ", "for level 1: ", "that adds: election-safety", "follow it (5.2): needs level 1"]),
])
def test_check_node_says_what_the_next_level_adds(sim, variant, passed, advice, texts):
    out = run_as(sim, variant, "check-node ./variant.so -v").out
    assert f"{passed} passed, 0 failed" in out
    assert re.search(f"(?m)^next: {advice}", out)
    assert [text for text in texts if text not in out] == []


def test_a_pass_has_two_lines_by_default(sim):
    assert len(run_as(sim, UNUSUAL, "check-node ./variant.so").out.splitlines()) == 2


def test_level_0_passes_or_skips_each_scenario(sim):
    result = run_as(sim, UNUSUAL, REPLAY)
    assert result.summary["failures"] == 0 and result.summary["files"] >= 10
    needs = {scenario.get("needs") or "" for scenario in result.records("scenario")}
    assert {"level 1", "level 2"} <= needs and any(need.startswith("a prepared disk") for need in needs)


def test_timeouts_of_seconds_fail_no_scenario(sim):
    summary = run_as(sim, "seconds", REPLAY).summary
    assert summary["failures"] == 0 and summary["files"] >= 60


def test_known_bugs_are_ruled_out(sim):
    bugs = sim.json("check-node ./variant.so --known-bugs").records("known-bug")
    assert sum(bug["answer"] == "not here" for bug in bugs) >= 20


@pytest.mark.parametrize("variant, hint", [
    ("level0 mute", "the node never calls send()"),
    ("level0 no_reply", "the node never calls reply()"),
    ("level0 no_sync", "the node never syncs its writes"),
    ("level0 forgets", "a restart of all nodes loses committed commands"),
    ("forgets", "a copy of the node, started on its synced files"),
    ("constant", "status() always reports term 0"),
    ("level0 no_restore", "snapshots are taken, but never restored"),
    ("level0 no_load", "a node that has taken a snapshot does not call restore()"),
])
def test_a_hint_names_the_mistake_of_an_adapter(sim, variant, hint):
    assert f"hint: {hint}" in run_as(sim, variant, "check-node ./variant.so", 3 if variant == "level0 mute" else 1).out


def test_a_campaign_warns_only_if_no_snapshot_is_taken(sim):
    assert "snapshots never worked: the node declares it" in run_as(sim, "no_snapshot", COMPACTING).text
    sim.run(f"{COMPACTING} --warnings-as-errors")
