import re

# These runs take no snapshot, so their scenarios need all requests. A run with early snapshots needs only a few.
OPTIONS = "--node ./late_panic.so --profile calm --nodes 3 --steps 2000 --set compact-after=512"


def test_a_shorter_run_replaces_the_finding_with_any_number_of_workers(sim):
    seed = sim.search(OPTIONS, "panic/panicked/wrong", 2)["seed"]
    assert f"first found in: seed {seed}," in sim.run(f"run {OPTIONS} --seed {seed} -j 1 --out one -v", 1).text
    scenario = sim.shell("cat one/*.scn").out
    assert re.search(rf"# Shrunk from another run: the settings of seed {seed}, \d+ steps, and random seed \d+\.", scenario)
    assert sum(not line.startswith("kept ") for line in scenario.splitlines()) <= 30
    sim.still_fails("one/*.scn")
    sim.run(f"run {OPTIONS} --seed {seed} -j 3 --out three", 1)
    assert sim.shell("cat three/*.scn").out == scenario


def test_a_shorter_run_has_the_least_value_of_an_option(sim):
    options = "--node ./full_queue.so --profile calm --nodes 3 --steps 2000 --set queue=100"
    seed = sim.search(options, "panic/panicked/the-queue-is-full", 2)["seed"]
    sim.run(f"run {options} --seed {seed} -j 1 --out found", 1)
    scenario = sim.shell("cat found/*.scn").out
    assert "set option queue 3" in scenario and len(scenario.splitlines()) <= 30
    sim.still_fails("found/*.scn")
