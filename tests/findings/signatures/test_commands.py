"""Each command reports the signature and the fields of a finding."""

from support import DATA

VOTE = "promise-durable/vote-not-durable"


def is_vote(record):
    return record.get("signature") == VOTE and set(record["fields"]) == {"candidate", "node", "reason", "term"}


def test_no_signature_disappears_because_users_store_them(sim):
    listed = {line.partition(" ")[0] for line in sim.run("list signatures").out.splitlines()}
    assert set((DATA / "signatures.txt").read_text().splitlines()) <= listed


def test_a_campaign_and_its_files_have_them(sim):
    seed = sim.search("--node mutant:P01", VOTE, mean=2)["seed"]
    finding = sim.json(f"run --node mutant:P01 --check promise-durable --seed {seed}", 1).finding
    assert is_vote(finding)
    assert finding["text"].startswith("n{node} sent a vote for n{candidate} in term {term}, ".format(**finding["fields"]))
    assert '"violation":{"message":"vote-not-durable","fields":{"node":' in (sim.work / finding["report"]).read_text()
    assert is_vote(sim.json(f"replay {finding['artefact']}", 3).finding)
    assert is_vote(sim.json(f"replay {finding['scenario']} --expect pass", 3).records("scenario")[0])


def test_the_model_checker_has_them(sim):
    assert is_vote(sim.json("explore --node mutant:P01 --timeouts 1 --proposals 0", 1).finding["found_after"])


def test_only_a_failed_conformance_test_has_them(sim):
    tests = sim.json("check-node mutant:P01", 3).records("situation")
    assert any(map(is_vote, tests))
    assert all(test.get("signature") is None and test.get("fields") is None for test in tests if test["answer"] == "held")


def test_a_known_bug_has_them(sim):
    bugs = sim.json("check-node mutant:C15 --known-bugs", 3).records("known-bug")
    assert any(bug.get("signature") == "commit-quorum/too-few-copies" and bug["fields"]["count"] < bug["fields"]["size"] for bug in bugs)


def test_a_stall_has_them(sim):
    assert sim.search("--node mutant:T03 --nodes 3", "progress/not-converged/transfer", mean=25)["fields"]["waiting_for"] == "transfer"
