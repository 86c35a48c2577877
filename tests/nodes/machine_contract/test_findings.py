import re
from pathlib import Path

import pytest

# Each machine has one bug, and so one kind of finding. About every second seed shows it.
SEEDS = "--seeds 1..100"


@pytest.mark.parametrize("machine, pattern", [
    ("./long_reply.so", r"apply\(\) of the state machine returned 4097 bytes.*at most 4096"),
    ("./unstable_query.so", "and then with"),
    ("./empty_pop_crashes.so", ", its state machine"),
    ("./hang.so --hang-after 1s", "does not return in n"),
])
def test_a_campaign_names_the_broken_rule(sim, machine, pattern):
    assert re.search(pattern, sim.run(f"run --machine {machine} {SEEDS} --no-shrink", 1).text)


def test_check_machine_names_the_command_of_a_crash(sim):
    assert 'executes "pop"' in sim.run("check-machine ./empty_pop_crashes.so", 1).text


def test_a_leak_is_reported_once(sim):
    out = sim.run("check-machine ./leak.so", 1).out
    assert out.count("memory of the process grows") == 1 and "same cause as above" in out
    leaks = [test for test in sim.json("check-machine ./leak.so", 1).records("machine-test") if test.get("cause") == "leak"]
    assert leaks[0].get("same_as") is None and leaks[1]["same_as"] is not None


def test_check_machine_compares_with_a_model(sim):
    sim.build("model", "my model.so")
    assert 'but the model with "none"' in sim.run("check-machine ./queue.so --model './my model.so'", 1).text


def test_commands_scenarios_and_saved_runs_name_the_model(sim):
    sim.build("model", "my model.so")
    assert "--model './my model.so'" in sim.run(f"run --machine ./queue.so --model './my model.so' {SEEDS}", 1).text
    sim.still_fails("raftsim-out/*.scn")
    sim.run("replay raftsim-out/*.scn --model ./queue.so --expect pass")
    assert 'but the model with "none"' in sim.run("replay raftsim-out/*.run", 1).text


def test_each_machine_that_starts_is_stopped(sim, nodes_may_write):
    sim.run("check-machine ./balance.so", 1)
    sim.shrink("--machine ./balance.so -j 1", "*", 2)
    signs = Path("balance").read_text()
    assert signs.count("-") == signs.count("+")
