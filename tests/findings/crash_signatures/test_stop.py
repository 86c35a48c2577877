"""A crash in stop() belongs to the run whose node is stopped."""

from support.simulator import Simulator


def test_a_campaign_blames_the_seed_that_fails_alone(sim: Simulator) -> None:
    found = sim.search("--node ./in_stop.so -j 1", "aborted/*", 20)
    assert found["at_event"] == "stop"
    out = sim.run(f"run --node ./in_stop.so --seed {found['seed']}", 1).out
    assert "aborted SIGABRT" in out and "keep:" not in out


def test_a_scenario_blames_its_first_seed(sim: Simulator) -> None:
    (sim.work / "five.scn").write_text("timeout n1\n" * 5 + "run until leader n1 within 1s\n")
    assert "seed 7," in sim.run("replay five.scn --node ./in_stop.so --seeds 7..200 -j 1", 1).out
