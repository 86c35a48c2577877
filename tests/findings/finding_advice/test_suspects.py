"""A finding whose facts select no cause prints its rule, and leaves the possible causes to `explain`."""

import re

import pytest

from support.simulator import Simulator


@pytest.mark.parametrize("node, signature, mean", [
    ("stale_match", "commit-quorum/too-few-copies", 50),
    ("deaf_after_restart", "stability/election-after-restart", 250),
])
def test_a_finding_guesses_no_cause(sim: Simulator, node: str, signature: str, mean: int) -> None:
    options = f"--node ./{node}.so"
    found = sim.search(options, lambda f: f["signature"] == signature and not f["cause"], mean)
    out = sim.run(f"run {options} --seed {found['seed']} --no-shrink --check all,{found['check']}", 1).out
    explanation = sim.run(f"explain {signature}@{found['variant']}").out
    [causes] = re.findall(r"(?m)^Usual causes in an implementation:\n  - (.*)", explanation)
    assert causes not in out and "cause:" not in out and "  rule: " in out
