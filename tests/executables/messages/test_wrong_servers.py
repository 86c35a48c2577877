"""Each rule finds an edited copy of the template, in a scenario that the template itself passes."""

import pytest

from support.simulator import with_named_checks

NODE = "--node sample/sample.server"
VOTE_TEST = 'self.vote in ("", peer) and (last_term, length) >= (self.log[-1][0], len(self.log))'
READ_STATE = "self.term, self.vote, self.log = json.load(file)"

# The template has neither pre-votes nor rejections. These edits add messages of both kinds, on which no decision depends.
MORE_MESSAGES = [
    ("server.py", "        self.on_vote(self.name)",
     '            self.send(peer, "ask_pre_vote", self.log[-1][0], len(self.log))\n        self.on_vote(self.name)'),
    ("server.py", '            self.send(peer, "appended", self.commit)',
     '            self.send(peer, "rejected", first - 1, len(self.log) - 1)\n            self.send(peer, "appended", self.commit)'),
    ("server.py", "    def on_vote(", """    def on_ask_pre_vote(self, peer, last_term, length):
        self.send(peer, "pre_vote", (last_term, length) >= (self.log[-1][0], len(self.log)))

    def on_pre_vote(self, peer, *arguments):
        pass

    on_rejected = on_pre_vote

    def on_vote("""),
    ("decoder.py", "Message, Stream", "Message, Rejected, Stream"),
    ("decoder.py", '    elif kind == "vote":', """    elif kind == "ask_pre_vote":
        yield Vote(term, arguments[1] - 1, arguments[0], is_pre_vote=True)
    elif kind == "pre_vote":
        yield VoteReply(term, arguments[0], is_pre_vote=True)
    elif kind == "rejected":
        yield Rejected(term, *arguments)
    elif kind == "vote":"""),
]

# The signature, the scenario, the cause that the finding names, and the edits of server.py.
WRONG_SERVERS = [
    ("election-safety/two-send-as-leader", "failover", None,
     [('= term, vote, "", set()', '= term, vote, self.name if self.leader == self.name else "", set()'),
      ("if self.leader == self.name:\n            self.postpone_election()", "pass")]),
    ("election-safety/leads-without-votes", "failover", None, [("len(self.votes) >= self.majority", "len(self.votes) >= 1")]),
    ("election-safety/unrequested-vote", "stale_request", "without comparing its term",
     [("if term == self.term:", 'if term == self.term or kind == "ask_vote":')]),
    ("leader-append-only/sends-two-logs", "failover", None,
     [("            self.leader = self.name\n", "            self.leader = self.name\n            del self.log[self.commit + 1:]\n")]),
    ("leader-append-only/sends-later-term", "failover", None, [("(self.term, request)", "(self.term + 1, request)")]),
    ("log-matching/appends-differ", "failover", None,
     [("self.log[first:] = entries", "self.log[first:] = [(term, request.upper()) for term, request in entries]")]),
    ("leader-completeness/grants-stale-log", "failover", "last entries of both logs", [(VOTE_TEST, 'self.vote in ("", peer)')]),
    ("commit-quorum/announces-old-term@majority-unseen", "failover", "(figure 8)", [("if self.log[index][0] == self.term:", "if True:")]),
    ("commit-quorum/announces-too-early@not-committed", "failover", None, [("[-self.majority]", "[-1]")]),
    ("commit-quorum/write-before-syncs", "one_copy", None, [("        self.save()\n        self.broadcast()", "        self.broadcast()")]),
    ("vote-once/votes-twice@after-restart", "rivals", "does not store its term and vote",
     [(READ_STATE, "self.term, _, self.log = json.load(file)")]),
    ("promise-durable/vote-before-sync", "failover", "without waiting for a sync",
     [("os.fsync(file)", "pass"), ("os.fsync(directory)", "pass")]),
    ("promise-durable/acceptance-before-sync@without-restart", "failover", "without waiting for a sync",
     [("self.log[first:] = entries\n            self.save()", "self.log[first:] = entries")]),
    ("promise-durable/acceptance-before-sync@after-restart", "killed", "reads at its start for durable",
     [("os.fsync(file)", "pass"), ("self.save()  # A killed process", "pass  # A killed process")]),
    ("promise-durable/accepts-unsent-entry", "failover", None, [('"appended", self.commit)', '"appended", first - 1)')]),
    ("monotonic/acts-in-old-term@after-restart", "rivals", "does not store its term and vote",
     [(READ_STATE, "_, self.vote, self.log = json.load(file)")]),
    ("log-retention/asks-with-shorter-log", "failover", None, [(READ_STATE, "self.term, self.vote, _ = json.load(file)")]),
    ("log-retention/denies-accepted-entry", "failover", None,
     [(READ_STATE, READ_STATE + "\n                del self.log[1 if self.name == 'n3' else len(self.log):]")]),
    ("pre-vote/grants-stale-log", "failover", None,
     [('"pre_vote", (last_term, length) >= (self.log[-1][0], len(self.log))', '"pre_vote", True')]),
]


def replay(sim, template, scenario, edits, options="", status=1):
    for edit in MORE_MESSAGES + [("server.py", *edit) for edit in edits]:
        template(*edit)
    return sim.run(f"replay {scenario}.scn {NODE} {with_named_checks(options)}", status).out


@pytest.mark.parametrize("scenario", ["alone", "failover", "killed", "one_copy", "rivals", "stale_request"])
def test_the_template_passes(sim, template, scenario):
    assert "1 passed" in replay(sim, template, scenario, [], status=0)


@pytest.mark.parametrize("signature, scenario, cause, edits", WRONG_SERVERS, ids=[row[0] for row in WRONG_SERVERS])
def test_a_rule_finds_its_wrong_server(sim, template, signature, scenario, cause, edits):
    out = " ".join(replay(sim, template, scenario, edits).split())
    assert f"raftsim explain {signature} " in out
    assert " sent n" in out or " got the write" in out, "the finding cites no message"
    assert cause in out if cause else "usual cause" not in out


def test_a_run_continues_past_an_ignored_vote_to_its_leader(sim, template):
    edits = [(VOTE_TEST, 'self.vote in ("", peer)')]
    out = replay(sim, template, "failover", edits, "--ignore leader-completeness/grants-stale-log")
    assert "raftsim explain leader-completeness/leads-without-entry" in out


@pytest.mark.parametrize("line, edit", [("requires = no-power-loss", ("os.fsync(", "id(")), ("voters = 1", ("[-self.majority]", "[-1]"))])
def test_a_declaration_turns_its_rules_off(sim, template, line, edit):
    template("sample.server", "messages =", f"{line}\nmessages =")
    server = sim.work / "sample/server.py"
    server.write_text(server.read_text().replace(*edit))
    sim.shell("sed -i '/^partition/,$d' failover.scn && printf 'put n1 k2 v2\\nput n1 k3 v3\\nrun 50ms\\n' >>failover.scn")
    sim.run(f"replay failover.scn {NODE}")
    template("sample.server", f"{line}\n", "")
    sim.run(f"replay failover.scn {NODE}", 3)


def test_majorities_count_from_the_first_write(sim, template):
    template("sample.server", "early-faults ", "")
    assert "raftsim explain commit-quorum/" in replay(sim, template, "alone", [("[-self.majority]", "[-1]")])


def test_majorities_count_again_after_a_replacement(sim, template):
    template("sample.server", "leader checksum", "leader checksum leave join")
    template("sample.server", "[options]", "[join]\nserver = NEW=1 python3 -S /project/server.py 64 n{id} {others :n#}\n[options]")
    template("client.py", "serve(put, get, ", "serve(put, get, leave=lambda node: None, join=lambda node: None, ")
    sim.run(f"replay after_join.scn {NODE}")
    edits = [("[-self.majority]", '[-1 if "NEW" in os.environ else -self.majority]')]
    assert "raftsim explain commit-quorum/" in replay(sim, template, "after_join", edits)


def test_a_candidate_must_sync_its_own_vote(sim, template):
    edits = [("        self.save()\n\n    def start", "        if not vote:\n            self.save()\n\n    def start"),
             ("        self.save()\n        self.broadcast()", "        self.broadcast()\n        self.save()")]
    out = " ".join(replay(sim, template, "failover", edits).split())
    assert "raftsim explain election-safety/leads-without-votes" in out and "for itself does not count" in out


def test_a_node_that_could_not_read_its_log_may_ask_for_it_again(sim, template):
    drops_log = f"""            try:
                length = len(open("state").read())
            except OSError:
                length = 1
            with open("state") as file:
                {READ_STATE}
            del self.log[length:]"""
    (sim.work / "unread.scn").write_text("cluster 3\nset file-errors on\nelect n1\nput n1 k1 v1\nrun 100ms\ncrash n3\ndisk n3 fail read\n"
                                         "restart n3\nrun 300ms\ncrash n3\nrestart n3\nrun 300ms\n")
    edit = (f'            with open("state") as file:\n                {READ_STATE}', drops_log)
    assert "append-reply term 1 rejected" in replay(sim, template, "unread", [edit], "--trace", 0)
