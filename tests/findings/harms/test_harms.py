"""A campaign searches for the harm of its early warning, and reports both in one scenario."""

import re
import xml.etree.ElementTree as ElementTree

import pytest

# The design is safe, so no search can succeed.
SAFE = "--node ./appoints.so --nodes 3"


def first_run(sim, options, pattern, mean=30):
    return f"run {options} --seed {sim.search(options, pattern, mean)['seed']}"


def actions(text):
    return re.findall(r"(?m)^(?!#|$|title|reference|kept|cluster|node|mode|set|spare|expect).+", text)


@pytest.mark.parametrize("options, warning, harm", [
    ("--node hosted:C15 --level 2", "commit-quorum/too-few-copies", "leader-completeness|state-machine-safety"),
    ("--node hosted:E01 --machine kv", "leader-completeness/vote-for-stale-log", "leader-completeness/elected|leader-completeness/commit"),
    ("--node hosted:RD01", "read-quorum/leader-not-confirmed", "linearizable-reads"),
    ("--node mutant:P01", "promise-durable/vote-not-durable", "election-safety/two-leaders"),
])
def test_one_scenario_leads_from_the_wrong_step_to_the_harm(sim, options, warning, harm):
    finding = sim.json(first_run(sim, f"{options} --nodes 3", warning), 1).finding
    assert (finding["kind"], finding["signature"]) == ("violation", warning)
    assert re.match(harm, finding["harm_signature"])
    assert f'kept "{warning}' in finding["scenario_text"] and len(actions(finding["scenario_text"])) <= 30
    wrong, harmful = map(int, re.search(r"breaks the rule at step (\d+).*harm at step (\d+)", finding["scenario_text"], re.S).groups())
    assert wrong <= harmful
    report = (sim.work / finding["report"]).read_text()
    assert f"harm at step {harmful}: " in report
    assert f"<tr><td>{harmful}<td>" in report.split("<h2>Shrunk run")[1].split("</section>")[0], "its events do not reach the harm"

    replay = sim.run(f"replay {finding['scenario']} --expect pass --trace", 1).out
    assert f"  harm at step {harmful}: " in replay
    steps = [int(step) for step in re.findall(r"(?m)^ +(\d+) +\d+\.\d{6} ", replay)]
    assert steps == sorted(steps) and set(steps) >= set(range(1, harmful + 1))
    assert replay.count("what it caused") == 1
    assert sim.json(f"replay {finding['artefact']}", 1).finding["kind"] == "violation"
    assert "harm at step" in sim.run(f"shrink {finding['scenario']}").out
    sim.run(f"replay {finding['scenario']} --node hosted:raft --expect pass")


def test_the_result_depends_neither_on_shrinking_nor_on_the_workers(sim):
    run = first_run(sim, "--node ./figure_8.so --nodes 3", "commit-quorum/old-term-entry")
    results = [sim.json(f"{run} {options}", 1).finding for options in ("-j 1", "-j 3 --no-shrink --out unshrunk")]
    assert len({(finding["harm_signature"], finding["searched_runs"], finding["searched_steps"]) for finding in results}) == 1
    assert results[1]["report"] is None
    assert "  harm at step " in sim.run(f"replay {results[1]['scenario']} --expect pass", 1).out


def test_each_signature_is_searched_once_and_announced_first(sim):
    options = "run --node hosted:E01 --nodes 3 --seeds 1..40 --keep-going --no-shrink"
    findings = [finding for finding in sim.json(options, 1).findings if finding["signature"] == "leader-completeness/vote-for-stale-log"]
    assert len(findings) > 1 and {finding["kind"] for finding in findings} == {"violation"}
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
    sim.run(f"replay {saved.with_suffix('.scn')}", 1)  # A kept test names its rule.

    shard = sim.json(f"{run} --no-shrink --shard 1/1 --out shard", 3)
    assert (shard.finding["kind"], shard.finding["harm"], shard.finding["scenario"]) == ("suspect", None, None)
    (sim.work / "shard.json").write_text(shard.out)
    assert sim.json("merge shard.json --junit merged.xml", 3).finding["kind"] == "suspect"
    assert ElementTree.parse("merged.xml").find(".//failure").get("message").startswith("suspect: ")


def test_a_named_rule_fails_without_a_search(sim):
    check = sim.search(SAFE, "*", 3)["check"]
    finding = sim.json(f"run {SAFE} --check all,{check} --no-shrink", 1).finding
    assert (finding["kind"], finding["harm"], finding["searched_runs"]) == ("violation", None, 0)
    sim.shell(f"{finding['again']} --no-shrink", 1)


def test_a_stall_that_follows_is_called_a_stall(sim):
    record = sim.json("replay stall.scn --node ./forgets_vote_and_stalls.so", 3).records("scenario")[0]
    assert (record["outcome"], record["check"]) == ("stalled", "vote-once")
    assert record["harm_signature"].startswith("progress/")


def test_a_crash_that_follows_is_a_harm(sim):
    run = first_run(sim, "--node ./forgets_vote_and_aborts.so --nodes 3 --profile calm", "vote-once/*", 2)
    finding = sim.json(f"{run} --no-shrink", 1).finding
    assert (finding["kind"], finding["check"]) == ("violation", "vote-once")
    assert finding["harm_signature"].startswith("aborted/SIGABRT")


def test_a_known_finding_is_no_harm(sim):
    run = first_run(sim, "--node hosted:P01 --nodes 3", "promise-durable/vote-not-durable")
    (sim.work / "known.txt").write_text("election-safety/two-leaders | Another bug\n")
    finding = sim.json(f"{run} --known known.txt --no-shrink", None).finding
    assert not (finding["harm_signature"] or "").startswith("election-safety/two-leaders")


def test_a_violation_without_that_warning_is_no_harm(sim):
    """The node has a safe design, and also crashes in some runs before it has used that design."""
    options = "--node ./appoints_or_aborts.so --nodes 3..4"
    sim.search(options, "aborted/*", 10)
    assert sim.json(f"{first_run(sim, options, lambda finding: finding['kind'] == 'violation')} --no-shrink", 3).finding["harm"] is None


def test_base_shows_the_harm_of_a_new_warning(sim):
    sim.build("figure_8")
    sim.run("new-node c correct")
    sim.shell("make -s -C correct")
    finding = sim.json("run --node ./figure_8.so --base correct/libnode.so --nodes 3 --seeds 1..128", 1).finding
    assert finding["kind"] == "violation" and finding["harm"]
