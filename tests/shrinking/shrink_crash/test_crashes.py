import re
from pathlib import Path


def test_a_finding_that_a_crash_reveals_is_shrunk(sim):
    options = "--node ./forgets.so --nodes 3 --check promise-durable --ignore promise-durable/elected-by-volatile-votes"

    def ends_in_a_crash(finding):
        """A campaign has the last actions only of its first finding, so the seed runs alone."""
        if finding["signature"] != "promise-durable/vote-not-durable":
            return False
        trace = sim.json(f"run {options} --seed {finding['seed']} --no-shrink", 1).finding["trace"]
        return trace and re.fullmatch(r"crash n\d( keep \d+)?", trace[-1]["action"])

    seed = 0
    for count in (1, 2, 3):
        seed = sim.search(options, lambda finding: finding["seed"] > seed and ends_in_a_crash(finding), 9 * count)["seed"]
        scenario = sim.json(f"run {options} --seed {seed}", 1).finding["scenario"]
        sim.still_fails(f"{scenario} --node ./forgets.so")


def test_a_finding_is_shrunk_although_a_crash_has_hidden_an_earlier_one(sim):
    options = "--node ./forges.so --nodes 3 --steps 200 -j 1"

    def hides_the_vote(finding):
        if finding["kind"] != "aborted":
            return False
        sim.run(f"run {options} --seed {finding['seed']} --no-shrink --export run.scn", 1)
        return "ignore vote-once/vote-never-cast" in Path("run.scn").read_text().splitlines()

    seed = sim.search(options, hides_the_vote, 400)["seed"]
    scenario = sim.json(f"run {options} --seed {seed}", 1).finding["scenario"]
    assert "reproduced the crash" in sim.still_fails(scenario).text
