import pytest


@pytest.mark.parametrize("node", ["raft", "./template.so"])
@pytest.mark.parametrize("scenario", ["jump.scn", "jump_without_log.scn --level 1", "next_leader.scn", "proposed_again.scn"])
def test_a_command_has_the_expected_timestamp(sim, scenario, node):
    assert "1 passed" in sim.run(f"replay {scenario} --machine ./hours.so --node {node}").out


@pytest.mark.parametrize("machine, call", [("wall", "time"), ("monotonic", "clock_gettime")])
def test_check_machine_names_the_clock(sim, machine, call):
    assert f" {call}()" in sim.run(f"check-machine ./{machine}.so", 1).text


@pytest.mark.parametrize("machine, node, call", [
    ("wall", "raft", "time"),
    ("monotonic", "raft", "clock_gettime"),
    ("wall", "./template.so", "time"),
])
def test_a_campaign_names_the_clock(sim, machine, node, call):
    sim.search(f"--machine ./{machine}.so --node {node}", lambda finding: f" {call}()" in finding["text"], 2)


@pytest.mark.parametrize("machine", ["leases", "harmless"])
def test_a_store_passes_if_no_clock_decides_its_state(sim, machine):
    sim.run(f"check-machine ./{machine}.so")
    assert "50 passed" in sim.run(f"run --machine ./{machine}.so --seeds 1..50").out
