"""The store of kv_store.so has stale reads with BUG=stale-get, and that of early_put.so also loses writes."""

import pytest

from support.simulator import Simulator

SIGNATURE = "key-value/not-linearizable"
STALE, LOSING = "--node ./kv_store.so", "--node ./early_put.so"


@pytest.fixture(autouse=True)
def plain_store(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("STORE", "plain")
    monkeypatch.setenv("BUG", "stale-get")


def write_known(sim: Simulator, *patterns: str) -> str:
    (sim.work / "known.txt").write_text("".join(f"{pattern} | A test\n" for pattern in patterns))
    return "--known known.txt"


@pytest.mark.parametrize("options, bug, variant", [(STALE, "stale-get", "stale-read"), (LOSING, "", "lost-write")])
def test_a_store_with_one_bug_is_never_said_to_have_the_other(sim: Simulator, monkeypatch: pytest.MonkeyPatch, options: str, bug: str,
                                                              variant: str) -> None:
    monkeypatch.setenv("BUG", bug)
    variants = {finding["variant"] for finding in sim.findings(options, SIGNATURE, 80)}
    assert variants - {"stale-or-lost"} == {variant}


def test_a_known_stale_read_hides_no_lost_write(sim: Simulator) -> None:
    known = write_known(sim, f"{SIGNATURE}@stale-read", f"{SIGNATURE}@stale-or-lost")
    assert sim.json(f"run {STALE} {known} --seeds 1..60 --no-shrink").summary["known"] > 0
    seed = sim.search(f"{LOSING} {known}", f"{SIGNATURE}@lost-write", 10)["seed"]
    assert sim.json(f"run {LOSING} --seed {seed} {write_known(sim, SIGNATURE)} --no-shrink").summary["known"] == 1


def test_an_ignored_stale_read_hides_no_lost_write(sim: Simulator) -> None:
    ignore = f"--ignore {SIGNATURE}@stale-read"
    assert "clients were harmed" in sim.run(f"run {STALE} {ignore} --seeds 1..60").text
    sim.shrink(f"{LOSING} {ignore}", f"{SIGNATURE}@lost-write", 10)


@pytest.mark.parametrize("variant", ["stale-read", "lost-write"])
def test_a_finding_shrinks_to_its_variant(sim: Simulator, variant: str) -> None:
    scenario = sim.shrink(LOSING, f"{SIGNATURE}@{variant}", 10)
    assert sim.json(f"replay {scenario} --expect pass", 1).records("scenario")[0]["variant"] == variant


def test_the_final_reads_select_the_same_variant_in_a_seed_and_in_its_scenario(sim: Simulator) -> None:
    """They would not for about one lost write in ten if they used the seed's queue or latencies."""
    seeds = [finding["seed"] for finding in sim.findings(LOSING, SIGNATURE, 300) if finding["variant"] == "lost-write"]
    assert seeds
    for seed in seeds:
        assert "does not reproduce" not in sim.run(f"run {LOSING} --seed {seed} --export {seed}.scn --no-shrink", 1).text
