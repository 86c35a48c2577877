"""The node polls its timer, and panics with a backtrace of 30 frames when it applies entry 4."""

import re

import pytest

SIGNATURE = "panic/panicked/IndexError-in-apply"
OPTIONS = "--node ./variant.so --nodes 3 --steps 300 --profile calm"


@pytest.fixture
def seed(sim, monkeypatch):
    monkeypatch.setenv("VARIANT", "panics ticks")
    return sim.search(OPTIONS, SIGNATURE, mean=2)["seed"]


def test_the_text_abbreviates_the_backtrace_and_the_files_keep_it(sim, seed):
    out = sim.run(f"run {OPTIONS} --seed {seed} --junit panic.xml", 1).out
    assert "lines omitted; -v prints them" in out
    for text in ("at frame1 <main>", "Caused by: frame20", "at frame21 <main>", "at frame30 <main>", f" explain {SIGNATURE}"):
        assert text in out
    assert "frame15" not in out and "frame22" not in out
    assert "IndexError in apply" in (sim.work / "panic.xml").read_text()
    [report] = sim.work.glob("raftsim-out/*-panic.html")
    assert "at frame15 &#60;main&#62;" in report.read_text()
    assert "at frame15 <main>" in sim.run("replay raftsim-out/*-panic.run -v", 1).out


def test_the_shrunk_scenario_has_no_ticks_or_syncs(sim, monkeypatch):
    monkeypatch.setenv("VARIANT", "panics ticks")
    scenario = sim.shrink(OPTIONS, SIGNATURE, mean=2)
    assert not re.search(r"\b(timer|sync|continue) n\d|disk manual", scenario.read_text())
    failure = sim.json(f"replay {scenario} --expect pass", 1).records("scenario")[0]
    assert failure["signature"] == SIGNATURE
    assert len(failure["backtrace"]) == 30


def test_json_has_the_backtrace_and_the_level(sim, seed):
    result = sim.json(f"run {OPTIONS} --seed {seed} --no-shrink", 1)
    assert len(result.finding["backtrace"]) == 30
    assert result.summary["level"] == 2
    assert result.summary["checks_off"]


def test_a_panic_can_be_merged_and_accepted(sim, seed):
    campaign = f"run {OPTIONS} --seeds {seed}..{seed + 3}"
    shards = [sim.run(f"{campaign} --shard {i}/2 --keep-going --no-shrink --format json | tee shard-{i}.json", None) for i in (1, 2)]
    count = sum(len(shard.findings) for shard in shards)
    assert SIGNATURE in sim.run("merge shard-1.json shard-2.json", 1).out
    (sim.work / "known.txt").write_text(f"{SIGNATURE} | A test\n")
    assert f"known: {count} x {SIGNATURE}" in sim.run("merge shard-1.json shard-2.json --known known.txt").out
    assert f"{count} known" in sim.run(f"{campaign} --known known.txt").out
