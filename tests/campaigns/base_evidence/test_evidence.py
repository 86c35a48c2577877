"""The verdicts of whole jobs. sim/search/compare/tests has the rules that judge the counts."""

import re
from pathlib import Path

SHORT = "--nodes 1 --steps 20 --profile calm"


def test_a_significant_excess_of_an_old_signature_fails(sim):
    """The counts must suffice, so the merge is told that no run has shrunk."""
    sim.run(f"run --node ./often.so --base ./seldom.so {SHORT} --seeds 1..199 --keep-going --format json >job.json", 1)
    outcomes = '"base_fails":0,"base_completes":0,"base_deviates":0,"base_untested":1'
    Path("unshrunk.json").write_text(re.sub(r'"base_fails":.*?"base_untested":\d+', outcomes, Path("job.json").read_text()))
    rows = sim.json("merge unshrunk.json", 1).summary["base"]["signatures"]
    assert all(row["status"] == "new" for row in rows)
    assert any(row["only_base"] > 0 for row in rows)


def test_findings_that_were_not_examined_are_not_known(sim):
    out = sim.run(f"run --node ./often.so --base ./template.so {SHORT} --seeds 1..199 -v", 1).out
    assert "1 new, 0 undecided, 0 fixed, 0 old, 1 not examined" in out
    failed, unexamined = (re.findall(rf"(?m)^{table} .*\n +\S+ +(\d+)", out)[0] for table in ("new", "not examined"))
    assert f" passed, {failed} failed, {unexamined} not examined (" in out


def test_a_late_panic_comes_with_the_first_violation_of_its_run(sim):
    out = sim.run(f"run --node ./late_panic.so --base ./template.so {SHORT} --steps 100 --seeds 1..20 --keep-going", 1).out
    (command,) = re.findall(r"warning: before .*; shrink it with: (.*)", out)
    assert re.search(r"before panic/panicked/late, seed \d+ has monotonic/commit-decreased\S* at step \d+: ", out)
    assert "violation monotonic" in sim.shell(command, 1).out


def test_a_stall_is_old_if_the_base_stalls_with_another_diagnosis(sim):
    result = sim.json(f"run --node ./never_commits.so --base ./never_leads.so {SHORT} --seeds 1..20")
    assert {row["status"] for row in result.summary["base"]["signatures"] if row["only_node"]} == {"old"}


def test_a_bug_that_needs_a_warm_up_fails(sim):
    """One seed in 199 has a warm-up, from seed 150 on."""
    job = "run --node ./narrow_index.so --base ./template.so --nodes 3 --profile calm --seeds 150..1000 --shard 1/199"
    finding = sim.json(job, 3).finding
    assert finding["check"] == "progress"
    assert " --set warm-up=" in finding["again"]
    assert sim.shell(f"{finding['again']} --no-shrink --format json", 3).finding["digest"] == finding["digest"]


def test_warm_ups_are_bounded(sim):
    campaign = "run --node hosted:raft --nodes 7 --profile calm --check panic --seeds 150..600 --shard 1/199"
    assert sim.json(f"{campaign} --base hosted:raft").summary["steps"] < sim.json(campaign).summary["steps"]
