import re
from pathlib import Path

import pytest

CAMPAIGN = "run --node ./pretender.so --profile changes --seeds 1..200 --steps 500 --check all,-progress"
WARNING = "membership changes never worked"


@pytest.mark.parametrize("flag, name, options", [
    ("CHANGES", "membership changes", "--seeds 1..300 --profile changes --check all,-progress"),
    ("TRANSFERS", "leadership transfer", "--seeds 1..300 --profile changes --check all,-transfer"),
    ("READS", "reads", "--seeds 1..300 --set clients=0 --set final-requests=off --check all,-read-completion"),
    ("SESSIONS", "client sessions", "--seeds 1..120 --check all,-progress"),
    ("PRE_VOTE", "pre-vote", "--seeds 1..300 --set pre-vote=255 --check all,-pre-vote"),
    ("CHECK_QUORUM", "check-quorum", "--seeds 1..1000 --set check-quorum=255 --check all,-check-quorum"),
    ("RECOVERY", "recovery from corruption", "--seeds 1..300 --profile crashy --check election-safety"),
])
def test_a_capability_that_never_works_gets_one_line(sim, flag, name, options):
    """The options disable the checks that would flag the node first. The seeds are at least three times as many as a warning needs."""
    node = sim.build("pretender", cflags=f"-UPRETEND -DPRETEND=NODE_HAS_{flag}")
    [line] = sim.run(f"run --node {node} --steps 500 -q {options}").out.splitlines()
    assert f"{name} never worked: the node declares it," in line


def assert_warns(sim, command):
    out = sim.shell(f"GITHUB_STEP_SUMMARY=summary.md raftsim {command} --junit seeds.xml --github").out
    assert f"warning: {WARNING}" in out
    assert f"::warning title=capability::{WARNING}" in out
    assert WARNING in Path("summary.md").read_text()
    assert f'<skipped message="warning: {WARNING}' in Path("seeds.xml").read_text()
    assert " passed, 0 failed (" in out.splitlines()[-1]


def assert_warns_in_json(sim, command):
    result = sim.json(command)
    warning = result.records("warning")[0]
    assert warning["kind"] == "capability" and warning["text"].startswith(WARNING)
    assert '"type":"summary"' in result.out.splitlines()[-1]


def assert_fails_on_request(sim, command):
    out = sim.run(f"{command} --warnings-as-errors --junit seeds.xml --github", 3).out
    assert f"::error title=capability::{WARNING}" in out
    assert '<failure type="capability"' in Path("seeds.xml").read_text()
    assert re.search(r" 0 failed, \d+ errors? \(", out.splitlines()[-1])


def test_a_campaign_warns_in_every_format(sim):
    assert_warns(sim, CAMPAIGN)
    assert_warns_in_json(sim, CAMPAIGN)
    assert_fails_on_request(sim, CAMPAIGN)


def test_a_quiet_campaign_keeps_the_record(sim):
    assert len(sim.json(f"{CAMPAIGN} -q").records("warning")) == 1


def test_merge_warns_although_each_shard_has_too_few_runs(sim):
    for shard in range(1, 11):
        result = sim.json(f"{CAMPAIGN} --shard {shard}/10")
        assert result.records("warning") == []
        Path(f"shard-{shard}.json").write_text(result.out)
    assert_warns(sim, "merge shard-*.json")
    assert_warns_in_json(sim, "merge shard-*.json")
    assert_fails_on_request(sim, "merge shard-*.json")


@pytest.mark.parametrize("options", ["--seeds 1..5", "--set operator=0"])
def test_too_few_attempts_are_no_warning(sim, options):
    assert "never exercised: membership changes" in sim.run(f"{CAMPAIGN} {options} --warnings-as-errors").text


@pytest.mark.parametrize("options", [
    "--steps 5",
    "--steps 60",
    "--nodes 1 --set spares=0",
    "--nodes 2 --steps 100",
    "--profile calm",
    "--nodes 1 --set spares=0 --profile crashy --set excess-corruption=1",
    "--profile crashy --steps 100",
    "--steps 200 --set pre-vote=0 --set check-quorum=0",
])
def test_the_core_gets_no_warning(sim, options):
    sim.run(f"run --seeds 1..150 --steps 300 --warnings-as-errors {options}")
