"""Nothing advises a user to ignore stale reads, and a summary warns one who does."""

import pytest

from support.simulator import Simulator

NODE = "--node ./local_reads.so"
WARNING, OUTCOME = "read-quorum/leader-not-confirmed", "linearizable-reads/stale-read"
BOTH = f"--ignore {WARNING} --ignore {OUTCOME}"


@pytest.mark.parametrize("signature, options", [(WARNING, ""), (OUTCOME, "--level 0")])
def test_no_finding_excuses_the_bug(sim: Simulator, signature: str, options: str) -> None:
    seed = sim.search(f"{NODE} {options}", signature, 20)["seed"]
    out = sim.run(f"run {NODE} {options} --seed {seed}", 1).out
    assert "--ignore" not in out and "no harm" not in out


def test_explain_has_the_option_except_for_outcomes_and_crashes(sim: Simulator) -> None:
    assert f"run with --ignore {WARNING}" in sim.run(f"explain {WARNING}").out
    for signature in (OUTCOME, "key-value/never-written", "panic/after-power-loss", "aborted"):
        assert "--ignore" not in sim.run(f"explain {signature}").out


def test_a_campaign_and_its_shards_count_the_harmed_runs(sim: Simulator) -> None:
    campaign = f"run {NODE} --seeds 1..200 --keep-going --no-shrink"
    failing = sim.json(f"{campaign} --ignore {WARNING}", 1).summary
    assert failing["ignored_harm"] == 0
    warning = f"note: clients were harmed in {failing['failures']} run"
    assert warning in sim.run(f"{campaign} {BOTH}").text
    for shard in (1, 2):
        sim.run(f"{campaign} {BOTH} --shard {shard}/2 --format json >{shard}.json")
    assert warning in sim.run("merge 1.json 2.json").text


def test_scenarios_and_conformance_tests_warn_too(sim: Simulator) -> None:
    scenario = sim.shrink(f"{NODE} --ignore {WARNING}", OUTCOME, 20)
    assert "clients were harmed in 1 run:" in sim.run(f"replay '{scenario}' --expect pass {BOTH}").text
    assert "clients were harmed" in sim.run(f"check-node ./any_reads.so {BOTH} --ignore read-quorum/follower-not-confirmed", None).text
