"""A node fails in each place that runs one. The last test finds the places that lack such a case."""

import json
import re
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from pathlib import Path

import pytest
from support import ROOT

FEW = "--seeds 1..2 --nodes 3 --steps 100"
PANIC = "a bug"
ONCE = "touch once"
SEVEN_IS_KNOWN = "echo 'vote-once/* | another bug | seven.scn' >known.txt"
SAVE = f"raftsim run --node ./always.so {FEW} --no-shrink"
BENCHMARKS = "--base ./template.so --seeds 1..200 --steps 1 --nodes 1 --profile calm"

# This installation has scripts for fuzz targets. One of them fails at each file `bad` of its corpus.
FUZZER = r"""mkdir -p bin/fuzz corpus/actions && cp -n "$RAFTSIM" bin; echo '#!/bin/sh' | tee bin/fuzz/fuzz_cluster >bin/fuzz/fuzz_actions
echo 'for word; do case $word in -artifact_prefix=*) to=${word#*=}crash-1 ;; esac; done
[ -e "$1/bad" ] && cp "$1/bad" "$to" && echo "Test unit written to $to" && exit 77; exit 0' >>bin/fuzz/fuzz_actions
chmod +x bin/fuzz/*"""
BAD_INPUT = f"{FUZZER}; grep -v ^expect election.scn >corpus/actions/bad"
FUZZ = "fuzz --time 20s -j 1 corpus"


@dataclass
class Place:
    """Each format must have the `words`, and the `setup` runs before each, whatever its status."""

    covers: str
    command: str
    words: str
    status: int = 1
    setup: str = ""


PLACES = [
    Place("seed_campaign.c:seed_campaign_run", f"run --node ./always.so {FEW}", PANIC),
    Place("", "merge shard.json", PANIC, setup=f"{SAVE} --format json >shard.json"),
    Place("seed_campaign.c:trace_seed", "run --node ./once.so --seed 1 --nodes 3 --steps 100 --trace", "--trace failed", 4, ONCE),
    Place("seed_campaign.c:export_seed", "run --node ./once.so --seed 1 --nodes 3 --steps 100 --export out.scn", "--export failed", 4,
          "touch once again"),  # A child first tries whether the recording would crash.
    Place("server_trial.c:server_trial_run", "run --node sample/sample.server --nodes 5 --seeds 1..2 --steps 1 --no-shrink -j 1",
          "--seed 0",
          setup="raftsim new-node server sample && sed -i 's/\\[-self.majority\\]/[-1]/' sample/server.py"),
    Place("known_policy.c:check_entry", f"run --node ./of_seven.so {FEW} --known known.txt", PANIC, setup=SEVEN_IS_KNOWN),
    Place("recheck.c:replay", f"run --node ./always.so {FEW} --recheck", "still fails",
          setup=f"raftsim run --node ./always.so {FEW} --recheck"),
    Place("base_comparison.c:base_comparison_run", f"run --node ./always.so --base ./template.so {FEW}", PANIC),
    Place("base_comparison.c:compare_benchmarks", f"run --node ./commits_alone.so {BENCHMARKS}", "commit-quorum"),

    Place("scenario_replay.c:run_files", "replay election.scn --node ./always.so", PANIC),
    Place("command_replay.c:export_file", "replay election.scn --node ./once.so --dump dump", "--dump failed", 4, f"{ONCE}; rm -rf dump"),
    Place("kept_search.c:search", "replay kept.scn --node ./of_five.so", "another failure, panic/"),
    Place("saved_replay.c:play_saved_run", "replay raftsim-out/*.run --node ./always.so", PANIC, setup=SAVE),

    Place("fuzz_campaign.c:handle_input", f"{FUZZ} --node ./always.so", PANIC, setup=BAD_INPUT),
    Place("fuzz_campaign.c:start_fuzzer", f"{FUZZ} --node ./template.so", "its replay passed", 4, setup=BAD_INPUT),
    Place("", f"{FUZZ} --node ./of_seven.so --known known.txt", PANIC, setup=f"{FUZZER}; {SEVEN_IS_KNOWN}"),

    Place("node_check.c:node_check_conformance", "check-node ./always.so", PANIC),
    Place("node_check.c:run_benchmarks", "check-node ./dies_of_streak.so", "check-writes.scn"),
    Place("node_check.c:add_benchmark_failure", "check-node ./commits_alone.so", "commit-quorum"),
    Place("idle_test.c:play", "check-node ./dies_when_idle.so", "in the test of an idle cluster"),
    Place("node_check.c:play_bugs", "check-node hosted:P01 --known-bugs", "an earlier failure intervened", 3),
    Place("node_check.c:node_check_propose", "check-node ./of_five.so --propose --seeds 1..60", "fails with panic/"),

    Place("command_check_machine.c", "check-machine ./empty_pop_crashes.so", "the state machine crashes"),
    Place("exploration.c", "explore --node mutant:E03", "vote-once"),
    Place("command_bench.c", "bench --node ./always.so --quick", PANIC),
]

# No node fails in these, but the command has no pass to report.
WITHOUT_A_PASS = [
    Place("", 'replay "$ROOT/scenarios/paper/figure-7.scn" --node hosted:raft', "nothing was tested", 3),
    Place("", "replay skipped --node hosted:raft --warnings-as-errors", "nothing was tested", 3,
          'mkdir -p skipped; cp "$ROOT/scenarios/paper/figure-7.scn" skipped'),
    Place("", "replay raftsim-out/*.run --node ./template.so", "no longer reproduces", 3, SAVE),
]

# These run a node for a caller, which is a place in turn.
MECHANISMS = {
    "sim/search/campaign", "benchmark.c", "benchmark_pair.c", "service.c", "paired_campaign.c", "activity.c", "node_suite.c",
    "flag_trial.c", "machine_suite.c", "sim/search/explore", "sim/search/fuzzing", "sim/search/bench", "known_policy.c:play_for_entry",
    "failing_input.c", "node_dump.c:node_dump_run", "run_file.c:run_file_export",
    "shrink_progress.c:shrink_and_save",
}

# These may drop an outcome, because they search about a finding that is already reported, or that the user has named.
SEARCHES = {
    "sim/search/shrink", "finding_files.c:finding_shrink", "command_shrink.c", "sim/app/output/report",
    "repetition.c", "run_record.c", "delay_comparison.c", "diagnosis.c", "seed_findings.c:seed_findings_examine",
    "base_replay.c", "base_search.c", "base_comparison.c:report_first_violation",
    "regression_test.c", "reliability.c", "later_failure.c", "run_file.c:run_file_find_end",
    "triage.c:shrink_as_if_known", "triage.c:trace_past_warning",
    "command_detect.c",  # Its nodes are the mutants, whose failures it measures.
}

RUNNERS = """
    simulator_new supervisor_simulator_new run_execute run_resume scenario_play scenario_play_begin supervisor_start worker_pool_run
    confine_call job_run job_run_shared job_run_in_child campaign_run paired_campaign_run scenario_batch_run activity_of_job
    activity_of_suite node_tests_run
    service_run_cells service_find_poor
    benchmarks_run benchmark_pairs_run proposal_find machine_test_run explore_run initial_state_reach fuzzer_start near_export detect_run
    step_measure failing_input_replay play_for_entry node_dump_run run_file_export shrink_driver_run shrink_and_save
""".split()


def has_failed(record):
    if record.get("type") == "scenario":
        return record["outcome"] not in ("held", "skipped")
    if record.get("type") == "known-bug":
        return record["signature"] is not None and record["known"] is None
    return record.get("type") in ("finding", "error") or (record.get("answer") == "failed" and not record.get("known"))


def last_line_fails(out):
    lines = [line for line in out.splitlines() if re.match(r"\d+ passed, \d+ failed", line)]
    return bool(re.search(r", [1-9]\d* (failed|error)", lines[-1]))


def failed_cases(path):
    return [element for element in ElementTree.parse(path).iter() if element.tag in ("failure", "error")]


def run(sim, place, options):
    sim.shell(place.setup, None)
    return sim.run(f"{place.command} {options}", place.status)


@pytest.mark.parametrize("place", PLACES + WITHOUT_A_PASS, ids=lambda place: place.command)
def test_a_failure_reaches_every_format(sim, monkeypatch, nodes_may_write, place):
    monkeypatch.setenv("PATH", str(sim.work / "bin"), prepend=":")
    command = place.command.split()[0]
    has_junit = "--junit" in sim.run(f"{command} --help").out
    text = run(sim, place, "--junit results.xml" if has_junit else "")
    assert place.words in text.text
    if command == "explore":
        assert text.out.splitlines()[-1].startswith("failed: ")
    elif command != "bench" and "--propose" not in place.command:  # They count nothing, and end with their errors.
        assert last_line_fails(text.out)
    if has_junit:
        assert any(place.words in element.text for element in failed_cases("results.xml"))
    records = [json.loads(line) for line in run(sim, place, "--format json").out.splitlines()]
    assert any(has_failed(record) and place.words in json.dumps(record) for record in records)
    assert all(record["exit"] != 0 for record in records if record.get("type") == "error")


@pytest.mark.parametrize("command", [f"run --node ./template.so {FEW}", "replay election.scn seven.scn --node ./template.so",
                                     "merge shard.json", "check-machine kv"])
def test_a_pass_is_one_in_every_format(sim, command):
    sim.shell(f"raftsim run {FEW} --format json >shard.json")
    has_junit = not command.startswith("check")
    assert not last_line_fails(sim.run(command + " --junit results.xml" * has_junit).out)
    assert not (has_junit and failed_cases("results.xml"))
    assert not any(has_failed(json.loads(line)) for line in sim.json(command).out.splitlines())


@pytest.mark.parametrize("command", ["run --known missing.txt", "replay missing.run", "merge missing.json", "replay missing.scn"])
def test_an_error_replaces_the_results_of_an_earlier_pass(sim, command):
    sim.run(f"run {FEW} --junit results.xml")
    result = sim.json(f"{command} --junit results.xml", 2)
    assert failed_cases("results.xml") and {record["exit"] for record in result.records("error")} == {2}


def test_a_known_finding_of_the_idle_test_is_accepted(sim):
    Path("known.txt").write_text("aborted/SIGABRT/timer* | It dies when it is idle.\n")
    assert "a known finding has ended the test of an idle cluster" in sim.run("check-node ./dies_when_idle.so --known known.txt").text


def test_a_failure_of_a_benchmark_that_does_not_repeat_is_nondeterminism(sim, nodes_may_write):
    sim.build("dies_of_streak", "dies_once.so", "-include stdio.h -UFAILURE '-DFAILURE=if (!remove(\"once\")) abort()'")
    sim.shell(ONCE)
    assert "and passed when it was run again" in sim.run("check-node ./dies_once.so -j 1", 4).err


def test_a_known_finding_of_a_benchmark_is_accepted(sim):
    Path("known.txt").write_text("commit-quorum/* | It commits alone.\n")
    assert re.search(r"0 failed, [1-9]\d* known", sim.run("check-node ./commits_alone.so --known known.txt").out)


def places_of_the_source():
    """Yields the names of each function that runs a node: with its file, its file alone, and its directories."""
    call = re.compile(rf"(?<![\w>.])({'|'.join(RUNNERS)})\(")
    for path in (path for top in ("sim/search", "sim/app") for path in (ROOT / top).rglob("*.c")):
        relative = path.relative_to(ROOT)
        function = ""
        for line in re.sub(r"(?s)/\*.*?\*/", "", path.read_text()).splitlines() * ("tests" not in relative.parts):
            if definition := re.match(r"[\w[].*?(\w+)\(", line):
                function, line = definition[1], line[definition.end():]
            if call.search(line):
                yield (f"{path.name}:{function}", path.name, *map(str, relative.parents))


def test_every_place_has_a_case():
    listed = MECHANISMS | SEARCHES | {place.covers for place in PLACES} - {""}
    found = list(places_of_the_source())
    assert sorted({names[0] for names in found if not listed.intersection(names)}) == []
    assert listed - {name for names in found for name in names} == set(), "these no longer run a node"
