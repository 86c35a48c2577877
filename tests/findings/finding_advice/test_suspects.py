"""A finding whose facts select no cause prints the first suspect of `explain`."""

import re

from support.simulator import Simulator


def test_a_finding_has_the_suspect_of_its_variant(sim: Simulator) -> None:
    options = "--node ./stale_match.so"
    found = sim.search(options, lambda f: f["signature"] == "commit-quorum/too-few-copies" and not f["cause"], 50)
    out = sim.run(f"run {options} --seed {found['seed']} --no-shrink", 1).out
    [suspect] = re.findall(r"(?m)^  suspect first: (.*)", out)
    assert f"Suspect first: {suspect}" in " ".join(sim.run(f"explain {found['signature']}@{found['variant']}").out.split())
