import pytest
from support.simulator import Simulator

ELECTION = "mode manual\ntimeout n1\n"


@pytest.mark.parametrize("jobs", [1, 2])
def test_an_earlier_file_hides_no_bug_of_a_program(sim: Simulator, jobs: int) -> None:
    sim.shell('raftsim new-node python py && patch -s -d py -p1 <"$ROOT/sdk/python/tests/nodes/module_state.patch"')
    records = sim.json(f"replay two --node py/node.py -j {jobs}", 1).records("scenario")
    assert [record["outcome"] == "held" for record in records] == [True, False]


def test_an_earlier_file_fails_no_library(sim: Simulator) -> None:
    for name in "abc":
        (sim.work / f"{name}.scn").write_text(ELECTION)
    assert "3 passed" in sim.run("replay a.scn b.scn c.scn --node ./counts_elections.so -j 1").text


@pytest.mark.parametrize("jobs", [1, 2])
def test_the_same_seeds_share_a_process_for_any_number_of_workers(sim: Simulator, jobs: int) -> None:
    (sim.work / "open.scn").write_text("cluster 3..5\n" + ELECTION)
    record = sim.json(f"replay open.scn --seeds 1..4 --node ./counts_elections.so -j {jobs}", 4).records("scenario")[0]
    assert record["seed"] == 2
