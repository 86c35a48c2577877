import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.skipif(not shutil.which("go"), reason="go is not installed")
ACCEPTED = {"history Ok Ok"}
# The operations that a finding cites must admit no order by themselves.
REJECTED = {"history Illegal Illegal", "cited Illegal Illegal"}


@pytest.fixture(scope="module")
def judge(tmp_path_factory):
    program = tmp_path_factory.mktemp("judge") / "registers"
    subprocess.run(["go", "build", "-buildvcs=false", "-o", program, "./registers"], cwd=Path(__file__).parent / "judge", check=True)
    return program


def verdicts(sim, judge, arguments, environment=""):
    histories = Path(shutil.which("raftsim")).resolve().parent / "tests/kv_histories"
    counted = sim.shell(f"{environment} '{histories}' {arguments} | '{judge}' | sort | uniq -c").out
    return {line.split(maxsplit=1)[1] for line in counted.splitlines()}


def test_both_agree_on_generated_histories(sim, judge):
    assert verdicts(sim, judge, "20000") == ACCEPTED | REJECTED


@pytest.mark.parametrize("store", ["", "plain"])
def test_both_accept_a_correct_store(sim, judge, store):
    assert verdicts(sim, judge, "100 ./kv_store.so", f"STORE={store}") == ACCEPTED


@pytest.mark.parametrize("bug", ["stale-get", "early-compare", "false-refusal", "snapshot-loses", "follower-skips", "expires"])
def test_both_reject_the_same_histories_of_a_wrong_store(sim, judge, bug):
    assert verdicts(sim, judge, "200 ./kv_store.so", f"BUG={bug}") == ACCEPTED | REJECTED
