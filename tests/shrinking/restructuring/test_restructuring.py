"""No statement, setting or node of these scenarios can be removed alone."""

import pytest


@pytest.mark.parametrize("name, statements_max", [("figure_8", 8), ("commits_tail", 11)])
def test_a_smaller_batch_takes_the_place_of_entries(sim, name, statements_max):
    result = sim.run(f"shrink {name}.scn --node ./{name}.so -j 1 -o short.scn")
    assert int(result.text.split(" statements instead of")[0].split()[-1]) <= statements_max
    assert {"cluster 3", "set batch-max 1"} <= set((sim.work / "short.scn").read_text().splitlines())
    sim.still_fails("short.scn")
