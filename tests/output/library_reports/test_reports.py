from pathlib import Path

import pytest

REFERENCE = '"role":"reference"'


def assert_cannot_play(sim, file):
    assert "from a shared library" in sim.run(f"report --play {file} -o play.html", 2).err
    assert not Path("play.html").exists()


@pytest.mark.parametrize("options, mean", [("--node ./forgetful.so --nodes 3 --steps 300", 18), ("--machine ./store.so --nodes 1", 2)])
def test_the_finding_of_a_library_has_no_reference_and_cannot_be_played(sim, monkeypatch, options, mean):
    monkeypatch.setenv("COMPLAINT", "full")
    scenario = sim.shrink(options, "*", mean)
    report = scenario.with_suffix(".html").read_text()
    assert '"role":"shrunk"' in report and REFERENCE not in report
    assert_cannot_play(sim, scenario)
    assert_cannot_play(sim, scenario.with_suffix(".run"))


def test_the_finding_of_a_mutant_has_the_core_as_its_reference(sim):
    scenario = sim.shrink("--node mutant:P01 --machine kv --nodes 3", "promise-durable/*", 2)
    assert REFERENCE in scenario.with_suffix(".html").read_text()


def test_a_mixed_cluster_with_a_library_cannot_be_played(sim):
    sim.build("forgetful")
    assert_cannot_play(sim, "mixed.scn")


def test_the_command_of_a_report_names_its_library(sim):
    Path("idle.scn").write_text("run 1s\n")
    sim.run("report idle.scn --node ./forgetful.so -o idle.html", None)
    assert "replay idle.scn --node ./forgetful.so" in Path("idle.html").read_text()
