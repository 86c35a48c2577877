"""Exported runs, upgrades and state machines work with a hosted node."""

import shutil

import pytest


@pytest.mark.parametrize("variant", ["level0 seconds ticks", "level1", ""])
def test_an_exported_run_replays(sim, monkeypatch, variant):
    monkeypatch.setenv("VARIANT", variant)
    sim.run("run --node ./variant.so --seed 2 --steps 200 --export run.scn")
    assert "1 passed" in sim.run("replay run.scn").out


def test_a_node_with_a_state_machine_is_upgraded_to_its_copy(sim):
    shutil.copy(sim.build("variant"), "copy.so")
    sim.run("run --node ./variant.so --upgrade ./copy.so --machine kv --seeds 1..10 --steps 400")
