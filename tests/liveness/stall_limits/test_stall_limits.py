"""The outages of the patched nodes have fixed lengths, so every calm seed has the same verdict."""

import re

STALLS = "run --node hosted:C10 --nodes 1 --steps 200 --keep-going --no-shrink"
CALM = "run --profile calm --nodes 3 --steps 0 --set client=10ms --set retry=100ms --no-shrink"


def ends(result):
    return [[finding.get(key) for key in ("seed", "signature", "variant", "step", "digest")] for finding in result.findings]


def totals(result):
    return result.summary["digest"], result.summary["steps"]


def has_evidence(finding, pattern):
    return any(re.match(pattern, item["text"]) for item in finding["evidence"])


def test_a_stall_ends_at_the_same_step_alone_and_in_any_campaign(sim):
    campaign = f"{STALLS} --seeds 1..60"
    whole = sim.json(f"{campaign} -j 1", 3)
    assert len(whole.findings) >= 5
    assert all(finding["kind"] == "stalled" for finding in whole.findings)

    assert ends(sim.json(f"{campaign} -j 4", 3)) == ends(whole)
    for end in ends(whole)[-3:]:
        assert ends(sim.json(f"{STALLS} --seed {end[0]}", 3)) == [end]
    for shard in (1, 2):
        sim.run(f"{campaign} --shard {shard}/2 --format json >{shard}.json", 3)
    assert totals(sim.json("merge 1.json 2.json", 3)) == totals(whole)
    assert totals(sim.json(f"{campaign} --known known.txt", 3)) == totals(whole)


def test_a_short_outage_is_a_slow_recovery_unless_the_limit_is_lower(sim):
    recovery = sim.json(f"{CALM} --node ./briefly_closed.so --seeds 1..5").summary["recovery"]
    assert recovery["runs"] == 5
    assert 35 < recovery["median"] and recovery["worst"] < 45
    sim.run(f"{CALM} --node ./briefly_closed.so --seeds 1..5 --set stall-limit=10", 3)


def test_a_long_outage_is_a_stall_unless_the_limit_is_higher(sim):
    finding = sim.json(f"{CALM} --node ./closed.so --seeds 1..5", 3).finding
    assert finding["variant"] == "requests-refused"
    assert re.search(r"n[123]: closed for request \d+ \(\d+ more like it\)$", finding["log_lines"][-1])
    sim.run(f"{CALM} --node ./closed.so --seeds 1..5 --set stall-limit=250")


def test_new_commands_at_level_0_show_that_the_leader_is_stable(sim, monkeypatch):
    campaign = f"{CALM} --node ./lagging.so --seeds 1..5 --level 0"
    monkeypatch.setenv("LAG", "50")
    sim.run(campaign)
    monkeypatch.setenv("LAG", "130")
    assert sim.json(campaign, 3).finding["kind"] == "stalled"


def test_a_node_at_level_0_may_back_off_after_a_long_outage(sim, monkeypatch):
    monkeypatch.setenv("LAG", "140")
    sim.run("replay long_outage.scn --node ./lagging.so --level 0")
    monkeypatch.setenv("LAG", "300")
    sim.run("replay long_outage.scn --node ./lagging.so --level 0", 3)


def test_heartbeats_at_level_0_show_that_the_leader_is_stable_but_refusals_do_not(sim):
    campaign = "--node ./closed.so --seeds 1..5 --level 0"
    sim.run(f"{CALM} {campaign}", 3)
    sim.run(f"{CALM.replace('--nodes 3', '--nodes 1')} {campaign}")


def test_a_time_limit_that_ends_within_the_stall_does_not_hide_it(sim):
    result = sim.json(f"{CALM} --node ./crawls.so --time 1s -j 1", 3)
    assert result.finding["kind"] == "stalled"
    assert result.summary["slow_seeds"] == []


def test_elections_have_a_longer_limit_that_the_setting_also_scales(sim):
    sim.run(f"{CALM} --node ./late_election.so --seeds 1..5")
    assert "progress/no-leader" in sim.run(f"{CALM} --node ./late_election.so --seeds 1..5 --set stall-limit=20 -v", 3).text


def test_a_log_that_outgrows_the_checks_does_not_hide_the_stall(sim):
    finding = sim.json(f"{CALM} --node ./floods.so --seed 1", 3).finding
    assert finding["kind"] == "stalled"
    assert has_evidence(finding, "the run ends before the limit of a stall: .")


def test_a_run_that_ends_after_a_small_part_of_the_limit_is_undecided(sim):
    assert sim.json(f"{CALM} --node ./floods.so --seed 1 --set stall-limit=300", 3).finding["kind"] == "undecided"


def test_a_stall_shows_the_configurations_of_the_nodes(sim):
    sim.search("--node hosted:T03 --profile changes",
               lambda finding: finding["kind"] == "stalled" and has_evidence(finding, r"n[\d,n]+ ha(s|ve) voters \{n"), 125)
