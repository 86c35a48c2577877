"""A higher level aims its faults differently, so the same seed need not fail there."""

import re

import pytest

from support import ROOT

FEW, MANY = 300, 10000
PATCHES = [path.read_text() for path in sorted(ROOT.glob("fuzz/mutants/*.patch"))]
MUTANTS = [re.search(r"(?m)^id: *(.+)", patch)[1] for patch in PATCHES if "\nhost.h-only: " not in patch]


def is_decided(finding):
    return finding["kind"] != "undecided"


@pytest.mark.parametrize("level", [0, 1, 2])
def test_the_correct_core_passes(sim, level):
    """A false positive would count as a finding of every mutant."""
    sim.run(f"run --level {level} --seeds 1..{MANY}")


@pytest.mark.parametrize("mutant", MUTANTS)
def test_higher_levels_find_what_a_lower_one_finds(sim, mutant):
    levels = [f"--node mutant:{mutant} --level {level}" for level in range(4)]
    lowest = next((level for level in range(3) if any(sim.findings(levels[level], is_decided, FEW))), 3)
    for options in levels[lowest + 1 :]:
        if not any(sim.findings(options, is_decided, MANY)):
            # The lower level may have found a rare bug by luck, so its actual rate decides the budget.
            count = len(list(sim.findings(levels[lowest], is_decided, MANY)))
            sim.search(options, is_decided, mean=MANY // count)
