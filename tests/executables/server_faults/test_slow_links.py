"""Links stay slow after the faults, so a server cannot wait for a fast packet."""

import re

import pytest

# A round trip on a slow link takes a sixth of the election timeout, or 83 ms.
IMPATIENT = ("DIAL_S, SILENCE_MS = 0.15", "DIAL_S, SILENCE_MS = 0.07")


def test_only_the_links_without_a_fast_node_have_the_latency(sim, server):
    (sim.work / "case.scn").write_text("cluster 3\nset election-timeout 500ms..1s\nset latency 32ms..32ms\nset n3 fast-links on\nelect n1\n"
                                       "run 1s\nend faults\nput n1 k1 v1\nrun 100ms\n")
    trace = sim.run(f"replay case.scn {server('tcp')} --trace").out.partition("put n1 k1 v1")[2]
    sent, *_ = (float(time) for time in re.findall(r"([\d.]+)  sync n1 .*sends append", trace))
    arrived = {node: float(time) for time, node in re.findall(r"([\d.]+)  deliver n1 -> (n\d) append .*entries", trace)[::-1]}
    assert {node: round(time - sent, 3) for node, time in arrived.items()} == {"n2": 0.032, "n3": 0.002}


@pytest.mark.full
def test_a_campaign_finds_a_dial_that_only_a_fast_link_completes(sim, server):
    sim.search(f"{server('tcp', IMPATIENT)} --nodes 3 --profile slow-links --steps 100 --set stall-limit=10", "progress/*", 2)


@pytest.mark.full
def test_a_stall_on_one_slow_link_shrinks(sim, server):
    options = f"{server('tcp', IMPATIENT)} --nodes 3 --profile slow-links --steps 100 --set stall-limit=10 --set fast-links=n3"
    found = sim.search(options, "progress/*", 4)
    scenario = sim.json(f"run {options} --seed {found['seed']}", 3).finding["scenario"]
    assert "reproduced the violation of progress" in sim.still_fails(f"'{scenario}' --node sample/sample.server").text


@pytest.mark.full
def test_a_patient_server_passes(sim, server):
    sim.run(f"run {server('tcp')} --nodes 3 --profile slow-links --seeds 1..10")
