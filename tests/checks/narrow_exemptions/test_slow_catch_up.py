"""A follower of S10 never catches up, unlike one of R14.case, which is only slow."""

SLOW = "progress/catch-up-waits-for-heartbeats"


def test_accepting_slow_followers_does_not_hide_one_that_is_stuck(sim):
    stall = sim.search("--node hosted:S10", "progress/*", mean=17)
    assert stall["signature"] != SLOW
    (sim.work / "known.txt").write_text(f"{SLOW} | The leader waits for its heartbeats\n")
    result = sim.json(f"run --node hosted:S10 --seed {stall['seed']} --no-shrink --known known.txt", 3)
    assert result.finding["signature"] == stall["signature"]
