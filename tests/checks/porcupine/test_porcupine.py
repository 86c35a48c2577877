import re
import shutil
import subprocess
from pathlib import Path

import pytest
from dialects.program import read_mutants

pytestmark = pytest.mark.skipif(not shutil.which("go"), reason="go is not installed")
AGREED = {("Ok", "true"), ("Illegal", "false")}


@pytest.fixture(scope="module")
def judge(tmp_path_factory):
    program = tmp_path_factory.mktemp("judge") / "judge"
    subprocess.run(["go", "build", "-buildvcs=false", "-o", program], cwd=Path(__file__).parent / "judge", check=True)
    return program


def verdicts(sim, judge, node, seeds, options=""):
    """Returns the pairs of Porcupine's verdict and raftsim's."""
    histories = Path(shutil.which("raftsim")).resolve().parent / "tests/histories"
    result = sim.shell(f"'{histories}' {node} {seeds} | '{judge}' {options}")
    return set(re.findall(r"seed \d+: (\w+), passed (\w+)", result.out))


@pytest.mark.parametrize("mutant", read_mutants())
def test_a_mutant_passes_only_with_a_linearizable_history(sim, judge, mutant):
    found = verdicts(sim, judge, f"hosted:{mutant}", 100)
    assert found and all(verdict == "Ok" for verdict, passed in found if passed == "true")


def test_both_accept_the_dialects(sim, judge):
    dialects = re.findall(r"(?m)^(\S+)\n((?: .*\n)*)", sim.run("list dialects").out)
    assert dialects
    for name, details in dialects:
        if " level: " not in details:
            forwards = name == "forwards" or re.search(r"includes:.* forwards\s", details)
            assert verdicts(sim, judge, f"hosted:raft+{name}", 20, "-forwards" if forwards else "") == {("Ok", "true")}, name


@pytest.mark.parametrize("node", ["barrier_read", "replies_at_once"])
def test_both_reject_the_same_histories_if_replies_precede_the_apply(sim, judge, node):
    assert verdicts(sim, judge, f"./{node}.so", 1000) == AGREED
