"""Up to 0.6.0, a finding could end at a state that had had no effect yet."""

import pytest

OLD_COMMENT = "# Faults needed: none."


def test_a_test_of_that_time_that_ends_at_the_commit_waits_for_the_deadline(sim):
    sim.run("replay removal.scn --node ./never_hands_over.so")
    sim.shell(f"sed -i '1a {OLD_COMMENT}' removal.scn")
    assert "is still leader" in sim.run("replay removal.scn --node ./never_hands_over.so", 3).text
    sim.run("replay removal.scn --node ./hand_over.so")


@pytest.mark.parametrize("check, version, status", [
    ("vote-once", "0.7.0", 3), ("vote-once", "0.8.0", 0), ("vote-once", "0.10.0", 0), ("vote-once", "1.0.0", 0),
    ("configuration", "0.8.0", 3)])
def test_a_newer_test_waits_only_if_it_was_kept_for_that_check(sim, check, version, status):
    sim.shell(f"sed -i '1a kept \"{check}\" by {version}' removal.scn")
    sim.run("replay removal.scn --node ./never_hands_over.so", status)


def test_the_scenario_of_a_known_finding_waits_for_the_deadline_too(sim):
    sim.shell("sed -i 's/no violation/violation configuration/' removal.scn && echo 'configuration/* | A bug | removal.scn' >known")
    assert "is still leader" in sim.run("replay removal.scn --node ./never_hands_over.so --expect pass", 3).text
    campaign = "run --known known --profile calm --steps 10 --seeds 1..1 --node"
    assert "stale entry" not in sim.run(f"{campaign} ./never_hands_over.so").text
    assert "stale entry" in sim.run(f"{campaign} ./hand_over.so").text


def test_that_scenario_may_end_at_another_known_finding_before_the_deadline(sim):
    campaign = "run --known known --profile calm --steps 10 --seeds 1..1 --node mutant:P01"
    sim.shell('cp "$ROOT/fuzz/mutants/scenarios/P01.scn" . && echo "configuration/leader-not-voter | A bug | P01.scn" >known')
    assert "new finding" in sim.run(campaign, 3).text
    sim.shell("echo 'promise-durable/* | Another bug' >>known")
    assert "new finding" not in sim.run(campaign).text


@pytest.mark.parametrize("end, status, text", [
    ("violation commit-quorum", 1, "every check held"), ("no violation", 3, "has had no effect yet")])
def test_a_scenario_that_ends_at_an_early_commit_does_not_pass_in_silence(sim, end, status, text):
    sim.shell(f"printf '%s\\n' '{OLD_COMMENT}' 'expect {end}' >>no_op.scn")
    assert text in sim.run("replay no_op.scn --node hosted:C15", status).text


def test_a_newly_kept_test_may_end_at_an_early_commit(sim):
    sim.run("keep no_op.scn -o kept.scn --node hosted:C15")
    sim.run("replay kept.scn --node hosted:C15")


def test_a_test_that_ends_at_a_packet_after_an_early_commit_says_why_it_cannot_fail(sim):
    assert "but since 0.8.0" in sim.run("replay announced.scn --node ./early_commit_with_peers.so", 3).text
    sim.run("replay announced.scn --node ./template.so")
