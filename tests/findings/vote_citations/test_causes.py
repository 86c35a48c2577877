"""A finding names the node at fault, and what a probe would lose."""

import re


def failure(sim, scenario, node):
    named = "--check all,election-safety,promise-durable,vote-once"
    return sim.json(f"replay {scenario}.scn --node ./{node}.so {named}", 1).records("scenario")[0]


def evidence(finding):
    return "".join(item["text"] + "\n" for item in finding["evidence"])


def test_a_voter_that_syncs_before_it_replies_is_not_blamed(sim):
    finding = failure(sim, "half", "half")
    assert "without a quorum: of 4 voters, only the votes of n1 and n2 can" in finding["text"]
    assert "voter" not in finding["fields"]
    assert finding["variant"] == "votes-missing"


def test_a_reply_to_a_rival_is_no_second_reply(sim):
    assert sim.run("replay rivals.scn --node hosted:E02", 3).text.count("already replied") == 1


def test_a_voter_whose_old_reply_is_counted_is_not_blamed(sim):
    finding = failure(sim, "stale_vote", "stale_vote")
    assert "without a quorum: of 3 voters, only the votes of n1 can" in finding["text"]
    assert "voter" not in finding["fields"]


def test_a_vote_that_is_in_the_files_is_not_called_unsynced(sim):
    finding = failure(sim, "election", "resets_vote")
    assert finding["fields"]["voter"] != finding["fields"]["node"]
    assert finding["text"].endswith("or does not restore it when it starts")
    assert "with no vote, although it has synced all that it has written\n" in evidence(finding)


def test_a_spare_that_leads_is_advised_to_wait(sim):
    options = "--node ./eager_spare.so --nodes 3 --set spares=2 --check election-safety"
    finding = sim.search(options, "election-safety/too-few-votes@no-configuration", mean=3)
    assert finding["fields"]["count"] == finding["fields"]["size"] == 0
    assert "(config.voters) must wait until" in finding["text"]
    assert "0 of 0" not in finding["text"]


def test_a_panic_in_a_probe_has_the_lost_names_and_a_backtrace(sim):
    loss = 'would lose the directory entry "new"; the directory entry "marker"'
    finding = sim.search("--node ./panics.so --nodes 3 --profile calm", lambda finding: loss in evidence(finding), mean=4)
    assert finding["signature"] == "panic/after-power-loss/snapshot--d-has-no-marker"
    assert finding["fields"]["kind"] == "snapshot %d has no marker"
    assert re.fullmatch(r"n\d would panic after a power loss: snapshot \d+ has no marker", finding["text"])
    assert any("panics.so" in frame for frame in finding["backtrace"])


def test_a_crash_in_a_probe_has_the_lost_names(sim):
    loss = 'of a probe after a power loss that would lose the directory entry "new"'
    finding = sim.search("--node ./aborts.so --nodes 3 --profile calm", lambda finding: loss in finding["text"], mean=5)
    assert finding["at_event"] == "start"


def test_a_stepped_node_has_no_files_but_is_probed_at_a_lower_level(sim):
    loss = r"would restart in term .* would lose \d+ pending write"
    sim.search("--node mutant:P01 --level 1", lambda finding: re.search(loss, evidence(finding)), mean=3)
