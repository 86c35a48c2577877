import re
from pathlib import Path

import pytest

NODE = "--node './my node'"
PIDS = Path("pids")


@pytest.fixture(autouse=True)
def panicking_program(sim, monkeypatch, nodes_may_write):
    Path("mock.sh").rename("my node")
    monkeypatch.setenv("ON_TIMER", """echo printed by the node; say '{"call":"panic","kind":"oops","text":"it broke"}'""")


def test_each_worker_starts_one_process(sim):
    assert "50 known" in sim.run(f"run {NODE} --seeds 1..50 --known known.txt -j 2 --check-determinism", 3).text
    assert len(PIDS.read_text().split()) <= 3


def test_a_few_processes_serve_all_replays_of_the_shrinker(sim):
    finding = sim.json(f"run {NODE} --seed 1", 1).finding
    assert finding["scenario"] and finding["report"]
    assert len(PIDS.read_text().split()) <= 12


def test_a_file_never_starts_a_program(sim):
    sim.run(f"run {NODE} --seed 1 --out found", 1)
    PIDS.unlink()
    for command in ("replay found/*.run", "replay found/*.scn", "shrink found/*.run", "report found/*.scn", "replay mixed.scn"):
        assert "it is a program, which a file cannot start" in sim.run(command, 2).text
    assert not PIDS.exists()


def test_a_saved_run_replays_if_the_command_names_the_program(sim):
    sim.run(f"run {NODE} --seed 1 --no-shrink", 1)
    replay = f"replay raftsim-out/my_node*.run {NODE}"
    assert "printed by the node" in sim.run(f"{replay} --trace", 1).text
    command = re.search("reproduce: (.*)", sim.run(replay, 1).out)[1]
    assert "it broke" in sim.shell(command, 1).text


def test_the_build_id_follows_the_file(sim):
    campaign = f"run {NODE} --seed 1 --known known.txt"
    before = sim.json(campaign).summary["build"]
    sim.shell("echo '# changed' >>'my node'")
    assert sim.json(campaign).summary["build"] != before
