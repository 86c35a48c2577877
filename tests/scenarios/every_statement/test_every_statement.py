"""Replays the example of each statement of `raftsim list statements`, and those of skips.txt, on each kind of node."""

import re
from pathlib import Path

import pytest
from support.simulator import Simulator

NODES = {"core": "raft", "naive": "naive", "hosted": "hosted:raft", "template": "./template.so", "bare": "./bare.so",
         "store": "./kv_store.so", "server": "sample/sample.server", "opaque": "sample/opaque.server"}
# An action that fails for one of these reasons would fail in every state.
LACK_OF_MEANS = "does not support|needs a node of host.h|has no files|must name a sector|cannot write the files|no packet arrives twice"
# The lines without which a statement is an error.
PREPARATIONS = [("spare", "cluster 7"), ("hold|finally (due|client)", "mode manual"), ("propose .* session", "open n1 s1"),
                ('expect .*"x=1"', 'propose n1 "x=1"\npropose n1 "y=2"'), ("expect .* r1", 'read n1 r1 "get a"'),
                ("restart|wipe|corrupt|interrupt|store|upgrade", "crash n1")]


def read_table() -> dict[str, set[str]]:
    """Returns the nodes that skip each statement."""
    table: dict[str, set[str]] = {}
    for line in Path(__file__).with_name("skips.txt").read_text().splitlines():
        if line.startswith("["):
            skipping = set(line.strip("[]").split())
        elif line and not line.startswith("#"):
            table[line] = skipping
    return table


def scenario_of(statement: str, is_head: bool) -> str:
    """The first expectation keeps the file from being the recording of a run, which may hold statements without effect."""
    lines = [line for pattern, line in PREPARATIONS if re.match(pattern, statement)]
    return "\n".join([*lines, statement, "expect alive n2\n"] if is_head else ["cluster 5", *lines, "expect alive n2", statement + "\n"])


def listed_examples(sim: Simulator) -> dict[str, bool]:
    """Returns for each example whether it is a header statement."""
    sections = sim.run("list statements").out.split("\n\n")[:3]
    return {example: section is sections[0] for section in sections for example in re.findall(r"^    (\S.*?) +# ", section, re.M)}


def test_the_table_has_every_statement(sim: Simulator) -> None:
    examples = listed_examples(sim)
    assert len(examples) > 150
    assert [example for example in examples if example not in read_table()] == []


@pytest.mark.parametrize("kind", NODES)
def test_a_node_skips_what_it_cannot_perform(sim: Simulator, kind: str) -> None:
    sim.shell("raftsim new-node server sample && sed '/^messages/d' sample/sample.server >sample/opaque.server")
    heads, statements = listed_examples(sim), read_table()
    files = {}
    for number, statement in enumerate(statements):
        path = sim.work / f"{number}.scn"
        path.write_text(scenario_of(statement, heads.get(statement, False)))
        files[path.name] = statement
    result = sim.json(f"replay {' '.join(files)} --node {NODES[kind]} -j 1", None)
    records = {files[record["file"]]: record for record in result.records("scenario")}
    assert {statement for statement in statements if records[statement]["outcome"] == "skipped"} == \
        {statement for statement, skipping in statements.items() if kind in skipping}
    assert [statement for statement, record in records.items() if re.search(LACK_OF_MEANS, record.get("text") or "")] == []


@pytest.mark.parametrize("head", ["", "node sample/sample.server"])
def test_a_server_does_not_pass_a_scenario_about_snapshots(sim: Simulator, head: str) -> None:
    sim.run("new-node server sample")
    lines = [head, "run 1s", "let slow = follower", "crash slow", "load leader 3", "snapshot leader", "restart slow",
             "expect converged within 5s"]
    (sim.work / "test.scn").write_text("\n".join(lines))
    assert "needs log compaction on request" in sim.run("replay test.scn --node sample/sample.server", 3).out


@pytest.mark.parametrize("statement", ["snapshot n2", "shuffle n2 7", "disconnect n1 from n2"])
def test_a_kept_test_still_fails_with_a_statement_that_has_no_effect(sim: Simulator, statement: str) -> None:
    """Both nodes lose their disks, and with them an acknowledged command."""
    lines = ["cluster 2", "run 2s", 'propose n1 "x=1"', 'propose n2 "x=2"', "run 1s", statement, "crash all", "wipe all", "restart all",
             "run 2s", 'propose n1 "y=1"', 'propose n2 "y=2"', "run 1s", "expect no violation"]
    (sim.work / "test.scn").write_text("\n".join(["node ./bare.so", *lines]))
    sim.build("bare")
    assert sim.json("replay test.scn", 1).records("scenario")[0]["outcome"] == "violation"


@pytest.mark.parametrize("level, outcome", [(1, "skipped"), (2, "held")])
def test_the_removal_of_voters_needs_the_logs(sim: Simulator, level: int, outcome: str) -> None:
    (sim.work / "test.scn").write_text("cluster 3\nliveness remove 1\n")
    assert sim.json(f"replay test.scn --node hosted:raft --level {level}", None).records("scenario")[0]["outcome"] == outcome
