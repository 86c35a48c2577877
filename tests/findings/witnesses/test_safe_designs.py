"""A safe design that the rules do not know fails with advice. The headers of the nodes show that the advice works."""


def test_ignoring_the_rule_for_copies_does_not_hide_an_unsafe_commit(sim):
    options = "--node hosted:C15 --ignore commit-quorum/too-few-copies --check commit-quorum,committed-durability"
    sim.search(options, "committed-durability/electable-without-entry", mean=5)


def test_a_log_of_endless_no_ops_is_offered_a_lower_level(sim):
    assert "or run with --level 1" in sim.run("replay idle.scn --node ./noops.so", 3).text
