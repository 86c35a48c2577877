"""A safe design that the rules do not know fails with advice. The headers of the nodes show that the advice works."""

import re


def test_an_undeclared_quorum_is_offered_three_ways_out(sim):
    options = "--node ./half_commits.so --nodes 4"
    run = f"run {options} --seed {sim.search(options, 'commit-quorum/too-few-copies', mean=2)['seed']} --no-shrink"
    out = sim.run(run, 1).out
    for text in ("consequence: none in this run", "commit_quorum", "--ignore commit-quorum/too-few-copies"):
        assert text in out
    command = re.search("(?m)^  to look for real harm, run: (.+)", out)[1]
    assert "held: election safety" in sim.shell(f"{command} --seeds 1..20").out


def test_ignoring_that_rule_does_not_hide_an_unsafe_commit(sim):
    options = "--node hosted:C15 --ignore commit-quorum/too-few-copies --check commit-quorum,committed-durability"
    sim.search(options, lambda finding: finding.get("check") == "committed-durability" and finding.get("witness"), mean=5)


def test_a_log_of_endless_no_ops_is_offered_a_lower_level(sim):
    assert "or run with --level 1" in sim.run("replay idle.scn --node ./noops.so", 3).text
