"""It depends on the live quorum which stall a bug causes, so each test searches for its own."""

import re
from pathlib import Path

import pytest

from support.simulator import BUDGET_FACTOR

CALM = "--nodes 3 --profile calm --steps 200"
NODES = "n.,[n1-3,]+"


def stall(sim, options, name, pattern):
    """Returns a stall with that signature and variant, and a message that matches. Each seed runs alone, because a campaign names the
    packets only in its first finding of a kind. The rarest of these stalls is in one seed of six."""
    for seed in range(1, BUDGET_FACTOR * 6 + 1):
        for finding in sim.json(f"run {options} {CALM} --no-shrink --seed {seed}", None).findings:
            full_name = "@".join(filter(None, [finding["signature"], finding.get("variant")]))
            if full_name == f"progress/{name}" and re.search(pattern, finding["text"]):
                return finding
    pytest.fail(f"no seed has {name} and matches {pattern}")


def has_evidence(finding, pattern):
    return any(re.search(pattern, item["text"]) for item in finding["evidence"])


def test_a_loop_shows_one_turn_in_which_each_packet_answers_the_one_before_it(sim):
    finding = stall(sim, "--node ./retries.so --set compact-after=1", "message-storm/replication@missing-entries",
                    r"n3 has not advanced beyond log index \d+ since step \d+, while leader n[12] has entries up to \d+; "
                    r"at least \d+ packets repeat, counted from step \d+: .*n[12] -> n3 snapshot")
    turn = [item for item in finding["evidence"] if "more like it" in item["text"]]
    assert [item["node"] == 3 for item in turn] in ([True, False, True, False], [False, True, False, True])
    assert has_evidence(finding, r"^n3 -> n[12] append-reply refused .*\(\d{3,} more like it\)$")


@pytest.mark.parametrize("level, variant", [(0, ""), (1, "@no-replies")])
def test_a_follower_sends_nothing_back(sim, level, variant):
    stall(sim, f"--node ./deaf.so --level {level}", f"not-applied/replication{variant}",
          r"n3 has not advanced beyond applied index 0 since step \d+, while (leader )?n[12] has applied [1-9].* -> n3 .*, "
          "and nothing back from n3$")


def test_split_votes_cite_a_packet_of_the_trace(sim):
    finding = stall(sim, "--node ./no_vote.so", "no-leader/election@split-votes",
                    f"{NODES} have asked for votes; .* {NODES} -> {NODES} vote-reply")
    assert has_evidence(finding, "vote-reply refused")
    assert has_evidence(finding, "the term has risen from")
    first = finding["evidence"][0]
    trace = sim.run(f"run --node ./no_vote.so {CALM} --no-shrink --seed {finding['seed']} --trace --until {first['step']} --last 1", 3)
    assert first["text"].partition(" (")[0] in trace.text


def test_no_node_is_a_candidate(sim):
    stall(sim, "--node ./no_timer.so", "no-leader/election@no-candidate",
          f"{NODES} have not asked for votes; no node has sent a packet in the whole run$")


def test_level_0_shows_the_refused_requests(sim):
    stall(sim, "--node ./no_timer.so --level 0", "not-applied/clients",
          rf"{NODES} have refused \d+ requests; no node has applied an index beyond 0; no node has sent a packet")


def test_level_0_shows_the_missing_replies(sim):
    stall(sim, "--node ./no_reply.so --level 0", "not-applied/replies",
          r"\d+ commands of client 0 were applied, but none was acknowledged; n[123] has taken")


def test_missing_replies_have_their_own_signature_which_older_patterns_accept(sim):
    finding = stall(sim, "--node ./no_reply.so", "not-converged/replies@requests-unanswered", "but none was acknowledged")
    assert all("client 0" in text for text in finding["waits_for"])
    for name, status in [("replication", 0), ("clients", 0), ("election", 3)]:
        Path("known.txt").write_text(f"progress/not-converged/{name} | A test\n")
        sim.run(f"run --node ./no_reply.so {CALM} --no-shrink --seed {finding['seed']} --known known.txt", status)


def test_a_candidate_that_ignores_its_leader_is_named_instead_of_a_healthy_node(sim):
    text = sim.json("replay silent_candidate.scn --node ./silent_candidate.so", 3).records("scenario")[0]["text"]
    assert text.endswith("and n2 replies to no packet of n1")


def test_a_transfer_that_times_out_shows_what_its_leader_did_instead(sim):
    out = sim.run("replay gives_up.scn --node ./gives_up.so", 3).out
    assert re.search(r"(step \d+): n1 handled its first timer since the request\n +\1: n1 no longer reported a transfer", out)
    assert "n1 accepted its first command since the request" in out
    assert "n1 has sent n2 only these types of packet: append\n" in out
    assert "more like it" not in out
