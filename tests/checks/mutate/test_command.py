"""`./dev mutate` in a project with one rule, whose test passes its arguments to that rule."""

import shutil

import pytest

from support import ROOT
from support.simulator import Result, Simulator

RULE = "project/sim/check/properties/vote/check_vote.c"
FILES = {
    "project/meson.build": """project('sample', 'c')
program = executable('votes', 'sim/check/properties/vote/check_vote.c', include_directories: include_directories('.', 'sim'))
test('scenarios', program, args: ['1', '0', '0'])
test('vote', program, args: ['2', '0', '1', 'test_vote.c'])
test('campaign', program, args: ['3', '1', '0'])
test('broken', program, args: ['1', '0', '1'], suite: 'long')
""",
    "project/meson_options.txt": "".join(f"option('{name}', type: 'string')\n" for name in ("quick", "tests", "engine")),
    "project/sim/check/properties/properties.def": """MESSAGE(VOTE, OLD, "old", RETIRED, 0)
MESSAGE(VOTE, TWICE, "twice", OUTCOME, 0)
MESSAGE(VOTE, LATE, "late", OUTCOME, 0)
EXEMPTION(WIPED, "wiped", SAFE, "node", "A new disk (see MESSAGE_LATE) is a new voter.", MESSAGE_TWICE)
""",
    "project/sim/check/properties/vote/tests/test_vote.c": "int test(int a) { return a && a; }\n",
    RULE: """#include <stdlib.h>
static int reports;
static void begin_report(int message) { reports += message; }
static int is_exempt(int exemption, int message, _Bool applies) { return applies; }
static void check_vote(int votes, int is_wiped) {
    if (votes > 0) rand();
    if (votes > 1 && !is_exempt(0, 1, is_wiped)) begin_report(1);
}
int main(int count, char **words) {
    check_vote(atoi(words[1]), atoi(words[2]));
    return reports - atoi(words[3]);
}
""",
}
UNREACHED = ["MESSAGE_LATE is never reported", "check_vote.c check_vote: `votes > 0` is never false"]
ONLY_IN_CAMPAIGN = ["MESSAGE_TWICE: the exemption wiped is never granted",
                    "check_vote.c check_vote: `!is_exempt(0, 1, is_wiped)` is never false"]


@pytest.fixture(autouse=True)
def project(sim: Simulator) -> None:
    for name, text in FILES.items():
        (sim.work / name).parent.mkdir(parents=True, exist_ok=True)
        (sim.work / name).write_text(text)
    shutil.copy(ROOT / "dev", sim.work / "project")
    for directory in ("mutate", "setup"):
        shutil.copytree(ROOT / "tools" / directory, sim.work / "project/tools" / directory)
    (sim.work / "project/.ci").mkdir()


def mutate(sim: Simulator, arguments: str, status: int) -> Result:
    return sim.shell(f"project/dev mutate -j 1 {arguments}", status)


def test_only_the_tests_that_reach_a_value_try_its_mutant(sim: Simulator) -> None:
    assert mutate(sim, "'votes > 0' '`votes > 1` is never true'", 1).out.splitlines() == [
        "survives 0 of 3 tests: check_vote.c check_vote: `votes > 0` is never false",
        "survives 3 of 3 tests: check_vote.c check_vote: `votes > 0` is never true",
        "noticed by vote: check_vote.c check_vote: `votes > 1` is never true",
        "1 of 3 mutants noticed"]
    assert "2 of 2 mutants noticed" in mutate(sim, "is_exempt", 0).out
    assert "1 of 2 mutants noticed" in mutate(sim, "is_exempt --tests fixed", 1).out
    assert (sim.work / RULE).read_text() == FILES[RULE]

    assert "no condition's name contains 'nothing'" in mutate(sim, "nothing", 2).err
    assert "there is no test 'nothing'" in mutate(sim, "votes --tests nothing", 2).err
    assert "the test broken fails without a mutant" in mutate(sim, "votes --tests broken", 2).err


def test_the_list_may_only_shrink(sim: Simulator) -> None:
    result = mutate(sim, "--unreached", 0)
    assert result.out.splitlines() == UNREACHED
    assert "3 tests reach every outcome of 2 of 3 conditions (66.7 %), 1 of 2 messages (50.0 %), 1 of 1 exemptions" in result.err

    listed = sim.work / "project/.ci/unreached"
    needed = "".join(f"{line}\n" for line in ["# A comment.", *UNREACHED, *ONLY_IN_CAMPAIGN])
    listed.write_text(needed + "MESSAGE_TWICE is never reported\n")
    (sim.work / RULE).write_text("/* Lines have moved. */\n\n" + FILES[RULE])
    assert mutate(sim, "--check", 0).out == "can be removed from .ci/unreached: MESSAGE_TWICE is never reported\n"

    # A second condition with the same text is a new one, and a new file needs no registration.
    (sim.work / RULE).write_text(FILES[RULE].replace("rand();", "rand();\n    if (votes > 0) rand();"))
    header = (sim.work / RULE).with_name("quorum.h")
    header.write_text("static inline int is_quorum(int votes) { return votes >= 2; }\n")
    assert mutate(sim, "--prune", 1).out.splitlines() == [
        "removed from .ci/unreached: MESSAGE_TWICE is never reported",
        "needs a test: check_vote.c check_vote: `votes > 0` (2) is never false",
        "needs a test: quorum.h is_quorum: `votes >= 2` is never false",
        "needs a test: quorum.h is_quorum: `votes >= 2` is never true"]
    assert listed.read_text() == needed

    (sim.work / RULE).write_text(FILES[RULE])
    header.unlink()
    assert mutate(sim, "--check", 0).out == ""
    assert not list((sim.work / "project/build-mutate").rglob(header.name))
