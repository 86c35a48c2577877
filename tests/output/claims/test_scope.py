"""The summary names the kinds of run that were off or missed their aim, and --coverage omits what a node cannot show."""

CAMPAIGN = "run --node hosted:raft --seeds 1..20"


def test_kinds_that_an_option_turns_off_are_a_note(sim):
    assert "kinds of run" not in sim.run(CAMPAIGN).out
    note = "note: kinds of run that are off: absence, large-snapshot (only with 3 or more nodes)\n"
    assert note in sim.run(f"{CAMPAIGN} --nodes 2 --warnings-as-errors").out
    sim.run(f"{CAMPAIGN} --nodes 2 --format json >shard.json")
    assert note in sim.run("merge shard.json").out
    assert "kinds of run" not in sim.run(f"{CAMPAIGN} --nodes 2 --profile crashy").out


def test_kinds_that_the_node_cannot_have_are_named_with_v(sim):
    assert "fill, hot-key (only with a key-value store)" in sim.run(f"{CAMPAIGN} -v").out
    assert sim.json(CAMPAIGN).summary["kinds_off"]["fill"] == {"needs": "a key-value store", "by_options": False}


def test_a_kind_that_never_reaches_its_aim_is_a_note(sim):
    campaign = "run --node hosted:raft --nodes 3 --profile crashy --seeds 1..20"
    assert "their aim" not in sim.run(campaign).out
    assert "kinds of run that never reached their aim: crashy (20 seeds)" in sim.run(f"{campaign} --steps 1").out


def test_coverage_omits_what_a_level_hides(sim):
    campaign = "run --node hosted:raft --seed 1 --steps 1 --profile calm --coverage"
    assert "conflict truncated" in sim.run(campaign).out
    sim.run(f"{campaign} --level 0 --format json >shard.json")
    for out in (sim.run(f"{campaign} --level 0").out, sim.run("merge shard.json --coverage").out):
        assert "conflict truncated" not in out and "pre-vote started" not in out and "partition: ring" in out


def test_a_point_that_is_off_does_not_occur(sim):
    """The built-in node reveals its log also at level 1."""
    for options in ("--level 0", "--level 3"):
        summary = sim.json(f"run --node hosted:raft --seeds 1..300 {options}").summary
        assert summary["points_off"] and not [point for point in summary["points_off"] if summary["sometimes"][point] > 0]
