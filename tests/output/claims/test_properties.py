"""Each property is held where its evidence exists, and is not checked once that evidence is hidden."""

import re

import pytest

from support import ROOT

LIBRARY = "run --node hosted:raft --seeds 1..30"
SERVER = "run --node sample/sample.server --nodes 3 --seeds 1..2 --steps 600 --profile crashy"
FIRST_LEADER = "replay first_leader.scn --node sample/sample.server"
NO_WRITE = "replay no_write.scn --node sample/sample.server"  # With a write, a decoder that misses a kind of message is an error.
RIVALS = "replay rivals.scn --node sample/sample.server"
ALONE = "--nodes 1 --set spares=0 --profile calm"
NO_VOTES = [('== "ask_vote"', '== ""'), ('== "vote"', '== ""')]
NO_COMMITS = [("entries, commit)", "entries, 0)")]
NO_APPENDS = [('== "append"', '== ""'), ('== "appended"', '== ""')]

# By the id of the property: a command in which it holds, one that hides it, the edits of the decoder for that, and the reason.
CASES = {
    "ELECTION_SAFETY": (LIBRARY, f"{LIBRARY} {ALONE}", [], "no leader was seen with a rival"),
    "APPEND_ONLY": (LIBRARY, f"{LIBRARY} --level 1", [], "logs are hidden"),
    "LOG_MATCHING": (LIBRARY, f"{LIBRARY} --check all,-log-matching", [], "left out by --check"),
    "LEADER_COMPLETENESS": (LIBRARY, "replay one_term.scn --node hosted:raft", [], "no other node was elected after a commit"),
    "STATE_MACHINE_SAFETY": (SERVER, FIRST_LEADER, [], "no two replicas were compared"),
    "LINEARIZABILITY": (SERVER, FIRST_LEADER, [], "no written key was read"),
    "WIRE_ONE_LEADER": (RIVALS, FIRST_LEADER, [], "no leader was decoded with a rival"),
    "WIRE_ONE_VOTE": (RIVALS, FIRST_LEADER, [], "no vote between two candidates"),
    "WIRE_TERMS": (RIVALS, FIRST_LEADER, [], "no two promises were decoded after the first term"),
    "WIRE_LOG_MATCHING": (FIRST_LEADER, NO_WRITE, NO_APPENDS, "no entry was decoded twice"),
    "WIRE_COMPLETENESS": (SERVER, FIRST_LEADER, [], "no election was decoded after a commit"),
    "WIRE_QUORUM": (NO_WRITE, NO_WRITE, NO_COMMITS, "no commit was decoded"),
    "WIRE_SYNCS": (NO_WRITE, NO_WRITE, NO_VOTES, "no vote or no acceptance"),
}
ROWS = "".join(path.read_text() for path in ROOT.glob("sim/**/*.def"))
PROPERTIES = dict(re.findall(r'^PROPERTY\((\w+), \d+, "(.*?)"', ROWS, re.M))
SHOWN = {}  # The record of each command that has run with the unchanged template. Several properties hold in the same one.


def record_of(sim, command):
    return sim.json(command).records("scenario" if command.startswith("replay") else "summary")[0]


def claims(record, name, in_messages):
    """Returns the property's object in `held` and in `not_checked`, or None."""
    return [next((p for p in record[key] if (p["property"], p["in_messages"]) == (name, in_messages)), None)
            for key in ("held", "not_checked")]


def test_every_case_has_a_property():
    assert CASES.keys() <= PROPERTIES.keys()


@pytest.mark.parametrize("key", PROPERTIES)
def test_a_property_is_held_only_with_its_evidence(sim, template, key):
    shown, hidden, edits, reason = CASES[key]
    name = PROPERTIES[key], key.startswith("WIRE_")
    if shown not in SHOWN:
        SHOWN[shown] = record_of(sim, shown)
    held, unchecked = claims(SHOWN[shown], *name)
    assert held["cases"] > 0 and not unchecked
    for edit in edits:
        template("decoder.py", *edit)
    held, unchecked = claims(record_of(sim, hidden), *name)
    assert not held and reason in unchecked["reason"]
    lines = sim.run(f"{hidden} -v").out.splitlines()
    heading = "held in the decoded messages:" if name[1] else "held:"
    assert not [line for line in lines if line.startswith(heading) and name[0] in line]
    assert [line for line in lines if line.startswith("not checked:") and name[0] in line and reason in line]


def held(sim, command):
    return {p["property"] for p in record_of(sim, command)["held"]}


def test_a_single_node_shows_only_that_a_leader_appends(sim):
    for node in ("hosted:raft", "raft"):
        assert held(sim, f"run --node {node} --nodes 1 --set spares=0 --profile crashy --seeds 1..30") == {"leader append-only"}


def test_election_safety_needs_two_candidates_in_a_term(sim):
    assert "election safety" in held(sim, "replay two_candidates.scn --node hosted:raft")
    assert "election safety" not in held(sim, "replay one_term.scn --node hosted:raft")


def test_linearizability_needs_a_get_with_a_result(sim, template):
    sim.shell("sed 's/^get n2/get n1/' refused_get.scn >served_get.scn")
    assert "linearizability of each key" in held(sim, "replay served_get.scn --node sample/sample.server")
    assert "linearizability of each key" not in held(sim, "replay refused_get.scn --node sample/sample.server")


@pytest.mark.parametrize("name, command, edit", [
    ("syncs before replies", FIRST_LEADER, ("server.py", "os.fsync(file)", "pass")),
    ("log matching", FIRST_LEADER, ("decoder.py", "entries, commit)", '[(entry[0], "") for entry in entries], commit)')),
    ("one vote per term", "replay idle_rivals.scn --node sample/sample.server --check vote-once", ("decoder.py", '== "vote"', '== ""')),
    ("state machine safety", "replay checksums.scn --node sample/sample.server",
     ("client.py", "return int(index), state", 'return int(index), "0"')),
], ids=["only the directory is synced", "entries have no data", "votes are not decoded", "the checksum is constant"])
def test_a_comparison_that_cannot_fail_is_no_case(sim, template, name, command, edit):
    sim.shell("grep -v ^put rivals.scn >idle_rivals.scn")
    assert name in held(sim, command)
    template(*edit)
    assert name not in held(sim, command)


def decode_another_group(template):
    template("decoder.py", '    if kind == "ask_vote":',
             '    if kind == "append" and _sender == "n1":\n        yield Append(1, 0, 0, [(1, "meta")], 0)\n    return\n    if False:')
    template("server.py", "        self.postpone_election()\n\n    def save",
             '        self.postpone_election()\n        self.send(peers[0], "append", 1, 0, [], 0)\n\n    def save')


def test_all_formats_and_a_merge_agree(sim, template):
    decode_another_group(template)
    warning = "0 committed entries"
    direct = sim.run(f"{SERVER} --junit results.xml --warnings-as-errors", 3)
    assert warning in direct.err and warning in (sim.work / "results.xml").read_text()
    for shard in (1, 2):
        sim.run(f"{SERVER} --shard {shard}/2 --format json >{shard}.json")
    assert warning in sim.shell("GITHUB_ACTIONS=true raftsim merge 1.json 2.json").out.split("::warning")[-1]
    merged = sim.run("merge 1.json 2.json --warnings-as-errors", 3)
    assert [line for line in merged.out.splitlines() if line.startswith("held")] == [
        line for line in direct.out.splitlines() if line.startswith("held")]
    assert "commits by a quorum (no commit was decoded" in merged.out


def test_a_decoder_of_another_group_gets_a_warning(sim, template):
    decode_another_group(template)
    out = sim.run(SERVER).out
    assert "follow another Raft group" in out and "one vote per term (no vote between two candidates was decoded)" in out
