"""A campaign that passes because of the exemption says so."""


def test_the_rule_is_off_at_level_0(sim):
    assert "exactly-once/executed-twice" in sim.json("run --node ./appends_twice.so --level 0 --seeds 1..5").summary["signatures_off"]


def test_the_rule_is_off_for_a_duplicated_proposal(sim):
    """One of nine seeds has such a proposal."""
    assert "off in some cases: exactly-once/executed-twice" in sim.run("run --node ./unordered.so --seeds 1..100 -v").out
