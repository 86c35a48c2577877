"""A failure of the trial is a finding like that of any seed, although no seed of the campaign has it."""

import shlex

import pytest

OPTIONS = "--node sample/sample.server --nodes 1..5 --profile calm --steps 5 -j 1 --check all,commit-quorum"
CHECK = "commit-quorum"


@pytest.fixture
def campaign(sim, template):
    """The server is wrong only in a cluster of five. Returns a campaign of two seeds that have smaller clusters."""
    sim.shell("cp -r sample correct")
    template("server.py", "[-self.majority]", "[-1 if len(self.peers) == 4 else -self.majority]")
    for first in range(1, 40):
        if all(sim.run(f"run {OPTIONS} --seed {seed} --no-shrink", None).status == 0 for seed in (first, first + 1)):
            return f"run {OPTIONS} --seeds {first}..{first + 1}"
    pytest.fail("all seeds have five nodes")


def test_it_is_saved_and_reproduced(sim, campaign):
    result = sim.json(f"{campaign} --junit seeds.xml", 1)
    finding = result.finding
    assert (finding["check"], finding["seed"]) == (CHECK, 0)
    assert "<failure" in (sim.work / "seeds.xml").read_text()
    assert finding["signature"] in sim.run(f"run {OPTIONS} --seed 0 --no-shrink", 1).out
    sim.still_fails(f"{shlex.quote(finding['scenario'])} --node sample/sample.server")
    out = sim.run(f"{campaign} --no-shrink --keep-going", 1).out
    assert "2 passed, 1 failed" in out and "commits by a quorum" not in out and "fails in its trial (seed 0)" in out
    assert out.lstrip().splitlines()[1].startswith("  this run had no faults")


def test_it_can_be_known_also_to_a_merge(sim, campaign):
    (sim.work / "known.txt").write_text("commit-quorum/* | It is being fixed.\n")
    assert "2 passed, 0 failed, 1 known" in sim.run(f"{campaign} --known known.txt").out
    for shard in (1, 2):
        sim.run(f"{campaign} --no-shrink --keep-going --shard {shard}/2 --format json >{shard}.json", 1)
    merged = sim.json("merge 1.json 2.json", 1)
    assert merged.finding["check"] == CHECK and not merged.records("error")
    assert "2 passed, 0 failed, 2 known" in sim.run("merge 1.json 2.json --known known.txt").out


@pytest.mark.full
def test_it_is_compared_with_the_base(sim, campaign):
    assert f"violation {CHECK}" in sim.run(f"{campaign} --base correct/sample.server", 1).out
    sim.shell("cp -r sample old && echo >>old/server.py")
    assert "commits by a quorum," not in sim.run(f"{campaign} --base old/sample.server").out
