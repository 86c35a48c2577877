"""The statistics of tools/benchmarks/finding_rates.py, on given counts."""

import runpy

import pytest

from support import ROOT

RATES = runpy.run_path(str(ROOT / "tools/benchmarks/finding_rates.py"))


def sample(counts, seconds=10):
    return RATES["Sample"](counts, [seconds] * len(counts))


def verdict(earlier, now, unchanged_bugs=0):
    bug = RATES["Comparison"]("bug", earlier, now)
    rarer, undecided = RATES["judge"]([RATES["Comparison"]("other", sample([50]), sample([50]))] * unchanged_bugs + [bug])
    return "rarer" if bug in rarer else "too few" if bug in undecided else "kept"


@pytest.mark.parametrize("earlier, now, expected", [
    pytest.param(sample([30] * 4), sample([10] * 4), "rarer", id="a third of the findings"),
    pytest.param(sample([30] * 4), sample([30] * 4, seconds=30), "rarer", id="three times the CPU time"),
    pytest.param(sample([30] * 4), sample([0] * 4), "rarer", id="no longer found"),
    pytest.param(sample([30] * 4), sample([30] * 4), "kept", id="unchanged"),
    pytest.param(sample([10] * 4), sample([30] * 4), "kept", id="more frequent"),
    pytest.param(sample([6000] * 4), sample([5000] * 4), "kept", id="within the noise of CPU time"),
    pytest.param(sample([30] * 4), sample([40, 0, 0, 0]), "too few", id="trials that disagree"),
    pytest.param(sample([3]), sample([0]), "too few", id="three findings"),
    pytest.param(sample([0]), sample([0]), "too few", id="never found")])
def test_the_verdict_among_a_hundred_bugs(earlier, now, expected):
    assert verdict(earlier, now, unchanged_bugs=99) == expected


def test_more_comparisons_need_more_evidence():
    assert verdict(sample([8]), sample([0])) == "rarer"
    assert verdict(sample([8]), sample([0]), unchanged_bugs=99) == "too few"


def test_the_probability_is_that_of_one_head_or_none_in_ten_tosses():
    assert RATES["p_value"](sample([1]), sample([9]), 1) == pytest.approx(11 / 1024)
