"""What a campaign finds after an early warning is a finding of its own, which lists the warnings of its shrunk run."""

import re
import xml.etree.ElementTree as ElementTree

import pytest

# The design is safe, so no search can succeed.
SAFE = "--node ./appoints.so --nodes 3"
STALE_VOTE = "leader-completeness/vote-for-stale-log"


def first_run(sim, options, pattern, mean=30):
    return f"run {options} --seed {sim.search(options, pattern, mean)['seed']}"


def actions(text):
    return re.findall(r"(?m)^(?!#|$|title|reference|kept|cluster|node|mode|set|spare|expect).+", text)


@pytest.mark.parametrize("options, warning, harm", [
    ("--node hosted:C15 --level 2", "commit-quorum/too-few-copies", "leader-completeness|state-machine-safety"),
    ("--node hosted:E01 --machine kv", "leader-completeness/vote-for-stale-log", "leader-completeness/elected|leader-completeness/commit"),
    ("--node mutant:P01", "promise-durable/vote-not-durable", "election-safety/two-leaders"),
])
def test_one_scenario_leads_from_the_wrong_step_to_the_harm(sim, options, warning, harm):
    [finding] = sim.json(f"{first_run(sim, f'{options} --nodes 3', warning)} --junit results.xml", 1).findings
    assert finding["kind"] == "violation" and re.match(harm, finding["signature"])
    assert (finding["found_after"]["kind"], finding["found_after"]["signature"]) == ("suspect", warning)
    assert finding["found_after"]["listed"] and len(actions(finding["scenario_text"])) <= 30
    assert f'kept "{finding["signature"]}' in finding["scenario_text"] and f'kept after "{warning}' in finding["scenario_text"]

    wrong, harmful = next(each["step"] for each in finding["warnings"] if each["signature"] == warning), finding["step"]
    assert wrong <= harmful
    assert re.search(rf"warning at step {wrong}\b.*fails at step {harmful}\b", finding["scenario_text"], re.S)
    listed = f"step {wrong}: suspect {warning}"
    failure = ElementTree.parse("results.xml").find(".//failure")
    assert failure.text.startswith(f"step {harmful}\n") and listed in failure.text
    report = (sim.work / finding["report"]).read_text()
    assert warning in report
    assert f"<tr><td>{harmful}<td>" in report.split("<h2>Shrunk run")[1].split("</section>")[0], "its events do not reach the harm"

    replay = sim.run(f"replay {finding['scenario']} --expect pass --trace", 1).out
    assert listed in replay and finding["text"] in replay
    steps = [int(step) for step in re.findall(r"(?m)^ +(\d+) +\d+\.\d{6} ", replay)]
    assert steps == sorted(steps) and set(steps) >= set(range(1, harmful + 1))
    assert replay.count("what it caused") == 1
    assert sim.json(f"replay {finding['artefact']}", 1).finding["signature"] == finding["signature"]
    assert "fails at step" in sim.run(f"shrink {finding['scenario']}").out
    sim.run(f"replay {finding['scenario']} --node hosted:raft --expect pass")


def test_the_result_depends_neither_on_shrinking_nor_on_the_workers(sim):
    run = first_run(sim, "--node ./figure_8.so --nodes 3", "commit-quorum/old-term-entry")
    results = [sim.json(f"{run} {options}", 1).finding for options in ("-j 1", "-j 3 --no-shrink --out unshrunk")]
    assert len({(finding["signature"], finding["searched_runs"], finding["searched_steps"]) for finding in results}) == 1
    assert results[1]["report"] is None
    assert "suspect commit-quorum/old-term-entry" in sim.run(f"replay {results[1]['artefact']}", 1).out


def test_each_signature_is_searched_once_and_announced_first(sim):
    options = "run --node hosted:E01 --nodes 3 --seeds 1..40 --keep-going --no-shrink"
    findings = sim.json(options, 1).findings
    assert {finding["kind"] for finding in findings if finding["signature"] == STALE_VOTE} == {"suspect"}
    assert [finding["kind"] for finding in findings if finding.get("found_after", {}).get("signature") == STALE_VOTE] == ["violation"]
    text = sim.shell(f"raftsim {options} 2>&1", 1).out
    assert text.startswith("raftsim: searching for the harm of the suspect ")
    searched = re.findall(r"harm of the suspect (\S+): ", text)
    assert len(searched) == len(set(searched))


def test_a_safe_design_is_a_suspect_in_every_format(sim):
    run = first_run(sim, SAFE, "election-safety/* or vote-once/* or promise-durable/* or leader-completeness/*", 3)
    out = sim.run(f"{run} --junit results.xml", 3).out
    assert re.search(r"(?m)^suspect \S+ \(Raft ", out) and not re.search("violation|could|consequence", out.split("shrunk scenario")[0])
    searched = re.search(r"no harm was seen in a search of \d+ runs and \d+ steps", out)[0]
    failure = ElementTree.parse("results.xml").find(".//failure")
    assert failure.get("message").startswith("suspect: ") and searched in failure.text
    [report] = sim.work.glob("raftsim-out/*.html")
    assert "<strong>suspect " in report.read_text() and "<strong>violation" not in report.read_text() and searched in report.read_text()
    assert "--check paper" in re.search("to search further, run: (.*)", out)[1]
    assert re.search(r"run with --ignore \S+/", out)

    [saved] = sim.work.glob("raftsim-out/*.run")
    assert sim.json(f"replay {saved}", 3).finding["kind"] == "suspect"
    sim.run(f"replay {saved.with_suffix('.scn')}", 3)

    shard = sim.json(f"{run} --no-shrink --shard 1/1 --out shard", 3)
    assert (shard.finding["kind"], shard.finding["scenario"]) == ("suspect", None)
    (sim.work / "shard.json").write_text(shard.out)
    assert sim.json("merge shard.json --junit merged.xml", 3).finding["kind"] == "suspect"
    assert ElementTree.parse("merged.xml").find(".//failure").get("message").startswith("suspect: ")


def test_a_named_rule_fails_without_a_search(sim):
    check = sim.search(SAFE, "*", 3)["check"]
    finding = sim.json(f"run {SAFE} --check all,{check} --no-shrink", 1).finding
    assert (finding["kind"], finding["named"], finding.get("searched_runs", 0)) == ("suspect", True, 0)
    sim.shell(f"{finding['again']} --no-shrink", 1)


def test_a_stall_that_follows_is_called_a_stall(sim):
    record = sim.json("replay stall.scn --node ./forgets_vote_and_stalls.so", 3).records("scenario")[0]
    assert (record["outcome"], record["check"]) == ("stalled", "progress")
    assert record["warnings"][0]["signature"].startswith("vote-once/")


def test_a_crash_that_follows_has_its_own_signature_and_backtrace(sim):
    run = first_run(sim, "--node ./forgets_vote_and_aborts.so --nodes 3 --profile calm", "vote-once/*", 2)
    finding = sim.json(f"{run} --no-shrink", 1).finding
    assert finding["kind"] == "aborted" and finding["signature"].startswith("aborted/SIGABRT") and finding["backtrace"]
    assert finding["found_after"]["kind"] == "suspect" and finding["cause"] is None


def test_a_warning_that_the_shrunk_run_lacks_is_reported_as_a_suspect(sim):
    """A candidate aborts whether or not a follower has forgotten its vote."""
    run = first_run(sim, "--node ./forgets_vote_and_candidate_aborts.so --nodes 3 --profile crashy", "vote-once/*", 4)
    result = sim.json(f"{run} --junit results.xml", 1)
    suspect, crash = result.findings
    assert (suspect["kind"], suspect["check"], crash["kind"]) == ("suspect", "vote-once", "aborted")
    assert crash["warnings"] == [] and not crash["found_after"]["listed"] and "vote-once" not in crash["scenario_text"]
    assert [case.get("message").partition(":")[0] for case in ElementTree.parse("results.xml").iterfind(".//*[@message]")] == [
        "suspect", "aborted"]
    sim.run(f"replay {suspect['scenario']}", 3)
    sim.run(f"replay {crash['scenario']} --expect pass --node ./figure_8.so")

    (sim.work / "shard.json").write_text(result.out)
    assert {finding["kind"] for finding in sim.json("merge shard.json", 1).findings} == {"suspect", "aborted"}


def test_a_merge_keeps_the_listed_warning_and_its_seed(sim):
    shard = sim.json(f"{first_run(sim, '--node hosted:E01 --nodes 3', STALE_VOTE)} --no-shrink", 1)
    (sim.work / "shard.json").write_text(shard.out)
    out = sim.run("merge shard.json", 1).out
    assert f"violation {shard.finding['signature']}" in out and f"suspect {STALE_VOTE}" in out
    assert "0 passed, 1 failed" in out
    (sim.work / "known.txt").write_text(f"{STALE_VOTE} | The bug\n")
    assert not sim.json("merge shard.json --known known.txt", None).findings


def test_a_known_finding_is_no_harm(sim):
    run = first_run(sim, "--node hosted:P01 --nodes 3", "promise-durable/vote-not-durable")
    (sim.work / "known.txt").write_text("election-safety/two-leaders | Another bug\n")
    findings = sim.json(f"{run} --known known.txt --no-shrink", None).findings
    assert findings and "election-safety/two-leaders" not in {finding["signature"] for finding in findings}


def test_a_violation_without_that_warning_is_no_harm(sim):
    """The node has a safe design, and also crashes in some runs before it has used that design."""
    options = "--node ./appoints_or_aborts.so --nodes 3..4"
    sim.search(options, "aborted/*", 10)
    [finding] = sim.json(f"{first_run(sim, options, lambda finding: finding['kind'] == 'suspect')} --no-shrink", 3).findings
    assert finding["kind"] == "suspect"


def test_base_shows_the_harm_of_a_new_warning(sim):
    finding = sim.json("run --node ./figure_8.so --base ./template.so --nodes 3 --seeds 1..128", 1).finding
    assert finding["kind"] == "violation" and finding["found_after"]["signature"] == "commit-quorum/old-term-entry"


def test_base_does_not_report_an_old_bug_as_the_harm_of_a_new_warning(sim):
    run = "run --node ./forgets_vote_and_aborts.so --base ./aborts.so --nodes 3 --profile calm --steps 200 --seeds 1..40"
    assert {finding["check"] for finding in sim.json(run, None).findings} == {"vote-once"}


def test_a_kept_test_fails_while_its_warning_exists(sim):
    """A copy without the actions misses the failure, so only its campaign meets the warning."""
    sim.shell("sed '/^expect/d' second_vote.scn >run.scn && raftsim keep run.scn --node hosted:P02 -o kept.scn")
    text = (sim.work / "kept.scn").read_text()
    assert 'kept "election-safety/two-leaders' in text and 'kept after "vote-once/' in text
    assert sim.json("replay kept.scn --node hosted:P02", 1).records("scenario")[0]["outcome"] == "violation"
    (sim.work / "idle.scn").write_text("".join(re.findall(r"(?m)^(?:kept|cluster|mode|expect).*\n", text)))
    assert "of a campaign fails with vote-once/" in sim.run("replay idle.scn --node hosted:P02", 3).out
    sim.run("replay idle.scn kept.scn --node hosted:raft")


def test_shrink_writes_an_ignored_warning_into_its_scenario(sim):
    warning = "vote-once/second-vote-sent"
    out = sim.run(f"shrink second_vote.scn --node hosted:P02 --ignore {warning}").out
    assert f"\nignore {warning}\n" in out and f'kept after "{warning}' not in out and 'kept "election-safety/' in out
