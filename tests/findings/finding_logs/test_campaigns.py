"""A campaign shows the logs of the run whose message comes first."""

import re

OPTIONS = "--node ./any_log.so --nodes 3 --check state-machine-safety"


def logs(result):
    return re.search(r"(?m)^  logs:.*\n(?:    .*\n)+", result.out)[0]


def test_without_shrinking_they_are_those_of_the_saved_run(sim):
    finding = sim.search(OPTIONS, lambda finding: any(re.match(r"n\d .* c\d+\.\d+", row) for row in finding.get("logs", [])), mean=3)
    assert len(finding["logs"]) >= 3
    shown = logs(sim.run(f"run {OPTIONS} --seed {finding['seed']} --no-shrink", 1))
    assert "is request 7 of client 0" in shown  # The legend always has this example.
    assert logs(sim.run("replay raftsim-out/*.run", 1)) == shown


def test_after_shrinking_they_are_those_of_the_scenario(sim):
    seed = sim.search(OPTIONS, "state-machine-safety/commit-wrong-entry", mean=3)["seed"]
    shown = logs(sim.run(f"run {OPTIONS} --seed {seed} -v", 1))
    assert re.search("(?m)^    n[1-3] ", shown)
    assert logs(sim.run("replay raftsim-out/*.scn --expect pass", 1)) == shown


def test_a_finding_about_votes_has_no_logs(sim):
    options = "--node ./votes_twice.so --nodes 3 --check vote-once"
    out = sim.run(f"run {options} --seed {sim.search(options, 'vote-once/*', mean=3)['seed']} --no-shrink", 1).out
    assert "suspect vote-once" in out
    assert "logs:" not in out
