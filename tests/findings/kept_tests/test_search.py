"""Before a kept test passes, a campaign looks for its bug. A dialect stands for a harmless change of the node."""

import re
from pathlib import Path
from xml.etree import ElementTree

import pytest

VOTE = "promise-durable/vote-not-durable"
SAMPLE = ["C01", "E03", "P02", "RD01", "S06"]


def write_test(name, signature, actions):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(f'kept "{signature}" by 0.11.0\n{actions}\nexpect no violation\n')


def test_a_change_of_timing_leaves_a_test_failing_with_a_new_scenario(sim):
    sim.run("keep $ROOT/fuzz/mutants/scenarios/P01.scn --node hosted:P01 -o kept.scn")
    changed = "--node hosted:P01+quiet-start"
    sim.run(f"replay kept.scn {changed} --expect pass")
    result = sim.json(f"replay kept.scn {changed} --junit results.xml", 3)
    [test] = result.records("scenario")
    assert test["outcome"] == "suspect" and test["signature"] == result.findings[-1]["signature"]
    assert "replace the test" in test["text"]
    assert ElementTree.parse("results.xml").find(".//testcase[@name='kept.scn']/failure") is not None
    sim.still_fails(result.findings[-1]["scenario"])
    sim.run("replay kept.scn --node hosted:raft+quiet-start --warnings-as-errors")


def test_cases_of_the_rule_and_possible_actions_are_not_enough(sim):
    write_test("kept.scn", "commit-quorum/old-term-entry", 'elect n1\npropose n1 "x=1"\nrun 1s')
    out = sim.run("replay kept.scn --node hosted:raft").out
    assert "a campaign of 300 seeds does not find its bug" in out and "out of date" not in out and "skipped" not in out
    assert "0 passed, 1 failed" in sim.run("replay kept.scn --node hosted:C01", 3).out


@pytest.mark.parametrize("option", ["--seed 1", "--trace", "--no-fork"])
def test_a_single_run_needs_the_campaign_only_without_a_case(sim, option):
    write_test("reached.scn", VOTE, "elect n1")
    write_test("missed.scn", VOTE, "run 1ms")
    assert "campaign" not in sim.run(f"replay reached.scn --node hosted:raft {option}").out
    sim.run(f"replay missed.scn --node hosted:P01 {option}", 3)


def test_a_fix_may_prevent_the_case(sim):
    write_test("kept.scn", VOTE, "mode manual\ndeliver n1 -> n2")
    out = " ".join(sim.run("replay kept.scn --node hosted:raft --warnings-as-errors").out.split())
    assert "its run has no case in which a packet promises a vote" in out and "out of date" in out
    [test] = sim.json("replay kept.scn --node hosted:raft").records("scenario")
    assert test["campaign_seeds"] == 300 and test["missed_case"] == "a packet promises a vote"


def test_a_test_without_any_evidence_is_out_of_date(sim):
    write_test("kept.scn", "read-quorum/not-confirmed", "run 1ms")
    assert "the test is out of date" in " ".join(sim.run("replay kept.scn --node hosted:raft+no-reads", 3).out.split())
    sim.run("replay kept.scn --node hosted:raft")


def test_tests_share_a_campaign_and_only_those_of_its_finding_fail(sim):
    for name, signature in (("a", VOTE), ("b", "aborted/SIGABRT"), ("c", f"{VOTE}@another-variant")):
        write_test(f"tests/{name}.scn", signature, "run 1ms")
    result = sim.json("replay tests --node hosted:P01 --ignore promise-durable/elected-by-volatile-votes", 3)
    assert [test["outcome"] for test in result.records("scenario")] == ["suspect", "held", "suspect"]
    seeds = [finding["seed"] for finding in result.findings]
    assert len(seeds) == len(set(seeds))
    assert (result.summary["files"], result.summary["failures"]) == (3, 2)


def test_another_failure_of_the_campaign_is_no_pass_unless_it_is_known(sim):
    write_test("kept.scn", "aborted/SIGSEGV/elsewhere", "run 1ms")
    result = sim.json("replay kept.scn --node ./order.so", 1)
    assert result.finding["signature"].startswith("aborted/SIGABRT")
    assert "another failure" in result.records("error")[0]["text"]
    Path("known.txt").write_text(f"{result.finding['signature']} | It is being fixed.\n")
    sim.run("replay kept.scn --node ./order.so --known known.txt")
    Path("known.txt").write_text("no entry\n")
    assert "--known: known.txt:1" in sim.run("replay kept.scn --node ./order.so --known known.txt", 2).err


def test_the_campaign_has_the_level_and_the_optional_faults_of_the_test(sim):
    write_test("kept.scn", "aborted/SIGABRT", "set file-corruption on\nset observe role\nrun 1ms")
    again = sim.json("replay kept.scn --node ./order.so", 1).finding["again"]
    assert "--set file-corruption=on" in again and re.search("--level 1|observe=role", again)


def test_a_skipped_test_is_no_pass_among_others(sim):
    write_test("tests/kept.scn", "commit-quorum/old-term-entry", "run 1ms")
    Path("tests/other.scn").write_text("run 1ms\n")
    result = sim.run("replay tests --node hosted:raft --level 0", 3)
    assert "1 passed, 0 failed, 1 skipped" in result.out and "tests/kept.scn" in result.err
    Path("finding.scn").write_text("mode manual\nread n1 r1\nexpect violation read-quorum\n")
    assert "will be skipped" in sim.run("keep finding.scn --node hosted:raft+no-reads -o skipped.scn", 3).err


@pytest.mark.parametrize("is_all", [False, pytest.param(True, marks=pytest.mark.full)])
def test_the_first_finding_of_each_mutant_fails_until_the_fix(sim, is_all):
    mutants = re.findall(r"(?m)^hosted:([A-Z]\w*) ", sim.run("list nodes").out) if is_all else SAMPLE
    for mutant in mutants:
        findings = sim.json(f"run --node hosted:{mutant} --out {mutant}", None).findings
        if findings and findings[0]["scenario"]:
            sim.run(f"keep {findings[0]['scenario']} -o kept/{mutant}.scn")
    count = len(list(Path("kept").iterdir()))
    assert count >= 0.9 * len(mutants)
    sim.still_fails("kept")
    assert f"{count} passed, 0 failed (" in sim.run("replay kept --node hosted:raft --warnings-as-errors").out


def test_a_finding_records_its_campaign(sim):
    finding = sim.json("run --node hosted:P01 --nodes 3 --steps 200 --seeds 11..60 --check all,promise-durable", 1).finding
    line = re.search(r'(?m)^kept from (\S+) seeds (\d+) with "(.*)"$', finding["scenario_text"])
    assert (line[1], int(line[2])) == (finding["profile"], finding["seed"] - 10)
    assert "--nodes 3" in line[3] and "--steps 200" in line[3]


def test_the_campaigns_of_a_test_have_its_recorded_seeds_and_options(sim):
    """The node fails only in a cluster of seven, which no default campaign has."""
    sim.build("panics_if", "seven.so", "-UCONDITION '-DCONDITION=__builtin_popcountll(config->voters)==7'")
    write_test("plain.scn", "panic/panicked/bug", 'kept from calm seeds 4 with "--steps 50"\nelect n1')
    write_test("seven.scn", "panic/panicked/bug", 'kept from calm seeds 4 with "--nodes 7 --steps 50"\nelect n1')
    assert sim.json("replay plain.scn --node ./seven.so").records("scenario")[0]["campaign_seeds"] == 300 + 3 * 4
    assert "of a campaign fails with panic/panicked/bug" in sim.run("replay seven.scn --node ./seven.so", 1).out


@pytest.mark.parametrize("options", ["--steps 50", "--nodes 3", "--profile calm", "--set batch-max=1"])
def test_each_recorded_option_works_alone(sim, options):
    write_test("kept.scn", VOTE, f'kept from calm seeds 1 with "{options}"\nrun 1ms')
    assert "of a campaign fails with" in sim.run("replay kept.scn --node hosted:P01", 3).out


@pytest.mark.parametrize("line", ["kept from lunar seeds 4", 'kept from calm seeds 4 with "--nodes 999"'])
def test_a_test_with_an_invalid_record_is_undecided(sim, line):
    write_test("kept.scn", VOTE, f"{line}\nelect n1")
    assert "correct or delete that line" in sim.run("replay kept.scn --node hosted:raft", 3).out


def test_a_crash_is_cited_at_its_own_step(sim):
    sim.build("panics_if", "dies.so", "-UCONDITION '-DCONDITION=n->role==HOST_LEADER&&(abort(),0)'")
    finding = sim.json("run --node ./dies.so --nodes 3 --profile calm", 1).finding
    assert sim.json(f"replay {finding['scenario']} --expect pass", 1).records("scenario")[0]["steps"] == finding["step"]
