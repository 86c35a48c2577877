import re
from pathlib import Path

import pytest

from support import ROOT

ENUM = re.search(r"(?ms)^enum node_support.*?^};", (ROOT / "include/raftsim/node.h").read_text())[0]
FLAGS = re.findall(r"(?m)^ *(NODE_[A-Z_]*) =", ENUM)
ANY_FLAG = "|".join(FLAGS)
ANY_NAME = r"NODE_[A-Z]|node\.h"


def test_the_flags_are_read_from_the_header():
    assert {"NODE_HAS_READS", "NODE_IS_PROMPT"} <= set(FLAGS)


def test_no_string_literal_names_a_flag(sim):
    in_string = f'^([^"]*"[^"]*")*[^"]*"[^"]*({ANY_FLAG})'
    sim.shell(f"cd \"$ROOT\"; LC_ALL=C grep -rnE --include='*.[ch]' --include='*.js' --exclude-dir=tests '{in_string}' sim reports", 1)


@pytest.mark.parametrize("command", ["list checks", "list signatures", "list settings", "list mutants", "run --help"])
def test_no_macro_turns_a_flag_into_a_string(sim, command):
    text = sim.run(command).text
    assert text and not re.search(ANY_FLAG, text)


def test_a_warning_names_nothing_of_the_header(sim):
    text = sim.run("run --node ./no_pre_vote.so --seeds 1..90 --steps 300 --set pre-vote=255 --check all,-pre-vote --junit seeds.xml").text
    assert "pre-vote never worked" in text
    assert not re.search(ANY_NAME, text + Path("seeds.xml").read_text())


@pytest.mark.parametrize("command, subject", [
    ("check-node ./no_pre_vote.so -v", " passed, "),
    ('replay "$ROOT/scenarios" --node ./no_pre_vote.so', " passed, "),
    ("replay inner_state.scn --node ./no_pre_vote.so", "needs state that no level reveals"),
])
def test_a_skip_names_nothing_of_the_header(sim, command, subject):
    text = sim.run(command, None).text
    assert subject in text and not re.search(ANY_NAME, text)


def test_a_broken_contract_names_nothing_of_the_header(sim):
    campaign = sim.run("run --node ./invalid_vote.so --seeds 1..10", 1).text
    replay = sim.run("replay raftsim-out/*.scn --expect pass", 1).text
    assert "violation contract" in campaign and "violation contract: " in replay
    assert not re.search(ANY_NAME, campaign + replay)
