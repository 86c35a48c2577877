"""The verdicts of whole jobs. sim/search/compare/tests has the rules that judge the counts."""

import re
from pathlib import Path

import pytest
from support.simulator import Simulator

SHORT = "--nodes 1 --steps 20 --profile calm"
JOB = f"run --node ./new.so --base ./old.so {SHORT}"


def build_pair(sim, new, old):
    for name, condition in (("new", new), ("old", old)):
        sim.build("panics_if", f"{name}.so", f"-UCONDITION -DCONDITION={condition}")


def only_row(result):
    (row,) = result.summary["base"]["signatures"]
    return row


def test_a_variation_that_the_base_fails_is_a_warning(sim: Simulator) -> None:
    """This profile always has batches of 8."""
    build_pair(sim, "config->batch_max/2==4", "config->batch_max==4")
    job = f"{JOB} --seed 1"
    result = sim.json(job, 3)
    assert (only_row(result)["rule"], only_row(result)["base_fails_varied"]) == (6, 1)
    assert "the base fails only a variation of raftsim-out/" in result.records("warning")[0]["text"]
    assert "the base passes raftsim-out/" in sim.run(f"{job} --set batch-max=8", 1).out


def test_another_value_of_an_option_does_not_excuse_a_bug(sim: Simulator) -> None:
    """Neither a variation nor the search may give the base the value at which it fails."""
    sim.build("limit_option", "new.so", "-UCONDITION -DCONDITION=config->options[1]==1")
    sim.build("limit_option", "old.so", "-UCONDITION -DCONDITION=config->options[1]==2")
    seed = sim.search(f"--node ./new.so {SHORT}", "panic/*", 3)["seed"]
    assert only_row(sim.json(f"{JOB} --seed {seed}", 1))["on_base"] == "completes"


def test_no_search_excuses_a_scenario_that_the_base_passes(sim: Simulator) -> None:
    """A search would find the base's bug, which needs other batches and more commands than the scenario has."""
    build_pair(sim, "1", "'config->batch_max==4&&n->commit>3'")
    row = only_row(sim.json(f"{JOB} --steps 200 --seed 1", 1))
    assert (row["status"], row["on_base"]) == ("new", "completes")


def test_the_search_keeps_the_options_of_the_seed(sim: Simulator) -> None:
    """The base's other finding ends the scenario, so the base is searched."""
    sim.build("limit_option", "new.so", "-UCONDITION -DCONDITION=config->options[1]==1")
    sim.build("limit_option", "old.so", "-UCONDITION -DCONDITION=1 -UIS_OTHER -DIS_OTHER=config->options[1]==1")
    seed = sim.search(f"--node ./new.so {SHORT}", "panic/*", 3)["seed"]
    rows = sim.json(f"{JOB} --seed {seed}", 1).summary["base"]["signatures"]
    assert [(row["rule"], row["searches"], row["search_hits"]) for row in rows if row["only_node"]] == [(3, 1, 0)]


@pytest.mark.parametrize("old", ["config->batch_max==4", "config->seed%2"])
def test_a_hit_of_the_search_leaves_the_warning_and_its_scenario(sim: Simulator, old: str) -> None:
    """The base needs more commands than any variation of the node's scenario has. Otherwise it panics with another signature. It does so
    at once with the default window, which the scenario has."""
    sim.build("panics_if", "new.so", "-UCONDITION -DCONDITION=1")
    at_once = "config->window>3"
    sim.build("panics_if", "old.so", f"-UCONDITION '-DCONDITION=n->commit>3||{at_once}' -UIS_OTHER '-DIS_OTHER={at_once}||!({old})'")
    options = "--steps 200 --set window=3"
    seed = sim.search(f"--node ./old.so {SHORT} {options}", "panic/panicked/other", 3)["seed"]
    result = sim.json(f"{JOB} {options} --seed {seed}", 3)
    (row,) = (row for row in result.summary["base"]["signatures"] if row["only_node"])
    assert (row["rule"], row["base_fails"], row["search_hits"]) == (6, 0, 1)
    assert Path(row["scenario"]).exists() and row["scenario"] in result.records("warning")[0]["text"]


def test_the_base_gets_edited_scenarios(sim: Simulator) -> None:
    """The base needs one more timeout. It has another signature until the shrinker has removed a setting."""
    sim.build("panics_if", "new.so", "-UCONDITION -DCONDITION=n->role==HOST_CANDIDATE")
    sim.build("panics_if", "old.so", "-UCONDITION '-DCONDITION=IS_OTHER||(n->role==HOST_CANDIDATE&&n->term>1)' "
                                     "-UIS_OTHER '-DIS_OTHER=(config->batch_max==3)'")
    options = "--nodes 3 --set batch-max=3"
    seed = sim.search(f"--node ./new.so {options}", "panic/*", 3)["seed"]
    rows = sim.json(f"run --node ./new.so --base ./old.so {options} --seed {seed}", 3).summary["base"]["signatures"]
    assert [row["on_base"] for row in rows if row["only_node"]] == ["fails-varied"]


def test_an_old_finding_leaves_no_files(sim: Simulator) -> None:
    """The base panics after the same timeout, but with another signature until the shrinker has removed a setting."""
    sim.build("panics_if", "new.so", "-UCONDITION -DCONDITION=1")
    sim.build("panics_if", "old.so", "-UCONDITION -DCONDITION=1 -UIS_OTHER -DIS_OTHER=config->batch_max==3")
    rows = sim.json(f"{JOB} --seed 1 --set batch-max=3", 3).summary["base"]["signatures"]
    assert [(row["status"], row["base_fails"]) for row in rows if row["only_node"]] == [("old", 1)]
    assert not list(Path("raftsim-out").iterdir())


def test_the_ends_of_the_passing_runs_show_the_timing(sim: Simulator) -> None:
    job = "run --base ./template.so --nodes 3 --steps 100 --profile calm --seeds 1..40 --format json"
    sim.build("unsaved_vote", "same.so", "-USAVES -DSAVES=1")
    sim.build("unsaved_vote", "lazy.so", "-USAVES -DSAVES=1 -UIS_LAZY -DIS_LAZY=1")
    same, lazy = (sim.run(f"{job} --node ./{name}.so").summary["base"] for name in ("same", "lazy"))
    assert same["same_end"] == same["both_passed"] == same["runs"]
    assert lazy["same_end"] < lazy["both_passed"]


def test_a_signature_that_later_seeds_make_new_is_not_shrunk_again(sim):
    """The base completes no scenario, so only counts can decide. Each build writes its letter when it fails, which it does in no
    benchmark. After the base's last run, the node runs only for the report, which replays its two runs twice."""
    fails = "-include unistd.h -UCONDITION '-DCONDITION=config->node_count==1&&{}write(9,\"{}\",1)'"
    sim.build("panics_if", "new.so", fails.format("config->seed%25==0&&", "n"))
    sim.build("panics_if", "old.so", fails.format("", "b") + " -UIS_OTHER -DIS_OTHER=1")
    finding = sim.json(f"{JOB} --seeds 1..2000 --set warm-up=0 9>>runs", 1).finding
    assert Path("runs").read_text().rpartition("b")[2] == "nnnn"
    again = sim.shell(f"{finding['again']} --no-shrink --format json --out again", 1).finding
    assert (finding["digest"], finding["trace"]) == (again["digest"], again["trace"])
    assert {path.stem for path in Path("raftsim-out").glob("new.so-*")} == {Path(finding["report"]).stem}


def test_an_old_bug_that_has_spread_is_called_more_frequent(sim):
    sim.build("unsaved_vote", "old.so", "-USAVES -DSAVES=n->sim.config.node_count>3")
    job = "run --node ./unsaved_vote.so --base ./old.so --nodes 3..7 --steps 40 --profile calm --seeds 1..128"
    sim.run(f"{job} --keep-going --format json >job.json", 3)
    for text in (sim.run(job, 3).text, sim.run("merge job.json", 3).text):
        assert "signatures: 0 new" in text
        scenario = re.search(r"an old bug has become more frequent: .* seeds, against \d+ in the base; the base also fails (\S+)", text)
        assert scenario
    sim.run(f"replay {scenario[1]} --node ./old.so --expect pass", 3)


def test_another_timing_does_not_excuse_a_more_frequent_safety_bug(sim):
    """The builds fail in different seeds, and the base fails each scenario with smaller batches."""
    build_pair(sim, "config->seed%20>4", "config->seed%20<4||config->batch_max==4")
    assert "an old bug has become more frequent" in sim.run(f"{JOB} --seeds 1..128", 1).err


def test_a_failed_job_runs_the_benchmarks(sim):
    """No benchmark has four nodes. One that broke the rule would give no measurement."""
    sim.build("unsaved_vote", "new.so", "-UIS_LAZY -DIS_LAZY=1 -USAVES -DSAVES=n->sim.config.node_count!=4")
    text = sim.run(f"run --node ./new.so --base ./template.so {SHORT} --nodes 4 --seeds 1..300 --check all,promise-durable", 1).text
    assert "128 seeds; signatures: 1 new" in text
    assert "warning: the recovery benchmark " in text


def test_a_crash_in_many_benchmarks_is_one_error(sim):
    build_pair(sim, "1", "0")
    assert [error["kind"] for error in sim.json(f"{JOB} --seeds 1..200", 1).records("error")] == ["new-finding"]


@pytest.mark.parametrize("percent, status, notices", [(100, 3, ["inconclusive"]), (80, 0, ["known"]), (20, 0, [])])
def test_old_findings_must_leave_seeds_that_pass(sim, percent, status, notices):
    condition = f"config->seed%100<{percent}"
    build_pair(sim, condition, condition)
    sim.run(f"{JOB} --seeds 1..100 --format json >job.json", status)
    for result in (sim.json(f"{JOB} --seeds 1..100", status), sim.json("merge job.json", status)):
        assert [notice["kind"] for notice in result.records("error") + result.records("warning")] == notices


def test_a_hang_that_the_base_lacks_ends_the_job_at_once(sim):
    result = sim.json(f"run --node ./busy_loop.so --base ./template.so {SHORT} --seeds 1..2000 --hang-after 1s -j 1", 1)
    assert (result.finding["kind"], result.summary["runs"], result.summary["base"]["benchmarks"]) == ("hung", 1, {})


def test_a_hang_of_both_builds_does_not_end_the_job(sim):
    row = only_row(sim.json(f"run --node ./busy_loop.so --base ./busy_loop.so {SHORT} --seeds 1..2 --hang-after 1s -j 1", 3))
    assert (row["status"], row["both"]) == ("old", 2)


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
    result = sim.json(f"run --node ./never_commits.so --base ./never_leads.so {SHORT} --seeds 1..20", 3)
    assert {row["status"] for row in result.summary["base"]["signatures"] if row["only_node"]} == {"old"}


def test_a_bug_that_needs_a_warm_up_fails(sim):
    job = "run --node ./narrow_index.so --base ./template.so --nodes 3 --profile warm-up --seeds 1..10"
    finding = sim.json(job, 3).finding
    assert finding["check"] == "progress"
    assert " --set warm-up=" in finding["again"]
    assert sim.shell(f"{finding['again']} --no-shrink --format json", 3).finding["digest"] == finding["digest"]


def test_warm_ups_are_bounded(sim):
    campaign = "run --node hosted:raft --nodes 7 --profile warm-up --check panic --seeds 1..3"
    assert sim.json(f"{campaign} --base hosted:raft").summary["steps"] < sim.json(campaign).summary["steps"]
