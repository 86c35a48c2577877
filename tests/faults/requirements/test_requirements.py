"""Neither a campaign nor the shrinker breaks a requirement."""

import re
import shutil
from pathlib import Path

import pytest

# The values of the requirements in host.h.
REQUIREMENTS = {"ORDERED_LINKS": 1, "FRESH_IDS": 2, "TWO_VOTERS": 4, "EQUAL_OPTIONS": 8, "NO_POWER_LOSS": 16, "NO_CRASHES": 32,
                "EQUAL_PRE_VOTE": 64, "ALWAYS_PRE_VOTE": 128}
NEED_AN_UPGRADE = ("EQUAL_OPTIONS", "EQUAL_PRE_VOTE", "ALWAYS_PRE_VOTE")
RULED_OUT = {"ORDERED_LINKS": "reordering", "NO_POWER_LOSS": "torn writes", "NO_CRASHES": "crashes"}


def find_panic(sim, options):
    """The mean is that of the rarest of these panics."""
    return sim.search(options, lambda finding: "panicked: injected" in finding["text"], 5)


def shrink_legally(sim, monkeypatch, options):
    """Returns the shrunk scenario of the injected bug, which must reproduce it, and pass once the bug is fixed."""
    monkeypatch.setenv("BUG", "1")
    sim.run(f"shrink {find_panic(sim, options)['artefact']} --time 1 -o shrunk.scn")
    sim.run("shrink shrunk.scn --time 4 -o shrunk.scn")  # The last strategies are reached only with a short input.
    replay = sim.still_fails("shrunk.scn")
    assert "reproduced the violation" in replay.out
    assert replay.err == ""
    monkeypatch.delenv("BUG")
    sim.run("replay shrunk.scn --expect pass")
    return Path("shrunk.scn").read_text()


@pytest.mark.parametrize("name", REQUIREMENTS)
def test_a_requirement_is_broken_unless_the_node_declares_it(sim, monkeypatch, name):
    shutil.copy(sim.build("watchful"), "other.so")
    options = "--node ./watchful.so -j 1" + (" --upgrade ./other.so" if name in NEED_AN_UPGRADE else "")
    monkeypatch.setenv("WATCH", str(REQUIREMENTS[name]))
    find_panic(sim, options)

    monkeypatch.setenv("DECLARE", "1")
    sim.run(f"run {options} --seeds 1..30 --no-shrink")
    scenario = shrink_legally(sim, monkeypatch, options)
    if name in RULED_OUT:
        assert not re.search(f"Faults in this scenario: [^.]*{RULED_OUT[name]}", scenario)


@pytest.mark.parametrize("name, setting, value",
                         [("ORDERED_LINKS", "links", "tcp"), ("FRESH_IDS", "ids", "once"), ("TWO_VOTERS", "voters-min", "2")])
def test_shrinking_respects_and_keeps_a_setting(sim, monkeypatch, name, setting, value):
    monkeypatch.setenv("WATCH", str(REQUIREMENTS[name]))
    assert f"set {setting} {value}" in shrink_legally(sim, monkeypatch, f"--node ./watchful.so -j 1 --set {setting}={value}")
