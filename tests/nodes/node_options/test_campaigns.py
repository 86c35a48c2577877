import re
from pathlib import Path

import pytest

# Every run with a proposal fails.
FAILING = "run --node ./modes.so --seeds 1..20 --set noise=1 --set mode=40 --out found"


def test_a_set_option_is_reported_and_changes_nothing_else(sim):
    summary = sim.json("run --set mode=10 --node ./modes.so --seeds 1..20").summary
    assert summary["set"] == {"mode": 10}
    assert summary["digest"] == sim.json("run --node ./template.so --seeds 1..20").summary["digest"]


@pytest.mark.parametrize("mode", [20, 30, 40])
def test_seeds_draw_each_value(sim, mode):
    sim.search("--node ./modes.so", lambda finding: finding["node_options"]["mode"] == mode, 15)


def test_no_finding_reports_the_harmless_value(sim):
    assert {finding["node_options"]["mode"] for finding in sim.findings("--node ./modes.so", "*", 40)} <= {20, 30, 40}


def test_a_probe_gets_the_options(sim):
    sim.search("--node ./modes.so --set mode=20", lambda finding: "a probe has it" in finding["text"], 2)


def test_a_finding_reports_its_options_and_shrinks_them(sim):
    text = sim.run(f"{FAILING} -v", 1).text
    assert "    options: mode=40 noise=1" in text and "with faults, mode 40, noise 1" in text
    assert re.search("reproduce: .* --set mode=40 --set noise=1", text)
    assert ", mode=40, noise=1" in next(Path("found").glob("*.html")).read_text()
    assert sim.shell("grep '^set option' found/*.scn").out == "set option mode 30\n"


def test_a_saved_run_keeps_its_options(sim):
    sim.run(f"{FAILING} --no-shrink", 1)
    assert "    options: mode=40 noise=1" in sim.run("replay found/*.run", 1).text
    sim.run("replay found/*.run --export recorded.scn", 1)
    assert "set option noise 1" in Path("recorded.scn").read_text()


def test_a_saved_run_with_a_malformed_value_is_rejected(sim):
    sim.run(f"{FAILING} --no-shrink", 1)
    sim.shell("gzip -dc found/*.run | sed 's/^option mode 40/option mode many/' >edited.run")
    result = sim.run("replay edited.run", 2)
    assert "the value of an option is a number below 2^32" in result.err and result.err.count("\n") == 1 and not result.out


def test_each_implementation_finds_its_options_by_name(sim):
    sim.build("modes")
    sim.build("other")
    assert "a high mode" in sim.run("replay mixed.scn", 1).text


def test_an_upgrade_may_add_options(sim):
    sim.run("run --node ./template.so --upgrade ./modes.so --seeds 1..5")
