"""A finding with decoded messages shrinks to an outline, which says who is elected."""

import re

NODE = "--node sample/sample.server"
# Several terms with writes and faults, on which no finding depends.
NOISE = "run 2s; put leader k7 v1; isolate leader; run 2s; heal; put leader k8 v1; run 1s; crash leader; run 2s; restart all; run 1s; " * 2
HEAD = "cluster 3; set election-timeout 500ms..1s; set latency 2ms..2ms; set sync-time 1ms..1ms; "


def shrink(sim, statements):
    """Returns the actions of the shrunk scenario."""
    values = iter(range(1, 1000))
    (sim.work / "long.scn").write_text(re.sub(r"v\d+", lambda _: f"v{next(values)}", statements).replace("; ", "\n") + "\n")
    sim.run(f"shrink long.scn {NODE} -j 1 -o short.scn")
    lines = (line.partition("#")[0].strip() for line in (sim.work / "short.scn").read_text().splitlines())
    return [line for line in lines if line and not re.match("title|reference|kept|seed|set|node|cluster|expect", line)]


def count_failures(sim, seeds):
    return sum("reproduced the" in sim.run(f"replay short.scn {NODE} --seed {seed} --expect pass", None).out for seed in seeds)


def test_figure_8_shrinks_to_its_last_terms(sim, template):
    template("server.py", "if self.log[index][0] == self.term:", "if True:")
    backlog = "".join(f"put n1 k{key} v1; " for key in range(1, 7))
    actions = shrink(sim, f"{HEAD}set option batch-size 4; {NOISE}elect n1; run 500ms; isolate n3; cut n2 -> n1; {backlog}"
                          "run 300ms; crash n1; heal; run 3s")
    assert len(actions) <= 12 and any(action.startswith("elect") for action in actions), actions
    assert not re.search("pre-vote|check-quorum|lease", (sim.work / "short.scn").read_text())
    assert count_failures(sim, range(2, 8)) >= 3


def test_a_crash_keeps_its_place_after_a_vote(sim, template):
    """The voter must crash after its reply, and before the first append of the winner."""
    template("server.py", "            self.vote = peer\n            self.save()\n", "            self.vote = peer\n")
    actions = shrink(sim, f"{HEAD}{NOISE}elect n1; run 500ms; cut n2 -- n3; timeout n3; after 7500us isolate n3; crash n1; restart n1; "
                          "after 20ms timeout n2; run 200ms")
    assert len(actions) <= 9 and any(re.search("crash", action) for action in actions), actions


def test_a_short_scenario_gets_no_longer(sim, template):
    template("server.py", "            self.save()  # A killed", "            del self.log[1:]  # A killed")
    statements = "elect n1; put n1 k1 v1; run 100ms; crash all; restart all; run 2s"
    assert len(shrink(sim, f"cluster 3; {statements}")) <= len(statements.split("; "))


def test_a_candidate_whose_server_cannot_start_is_rejected(sim, template):
    """The shrinker tries the default of each option."""
    template("server.py", "        self.batch, self.name", "        assert batch == 4\n        self.batch, self.name")
    template("server.py", "len(self.votes) >= self.majority", "len(self.votes) >= 1")
    assert len(shrink(sim, f"{HEAD}set option batch-size 4; {NOISE}run 1s")) <= 6  # Of 23; the count varies with Python.
    assert "set option batch-size 4" in (sim.work / "short.scn").read_text()
