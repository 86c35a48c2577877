import re
import shutil

import pytest

pytestmark = pytest.mark.skipif(not (shutil.which("gcc") and shutil.which("gcov")), reason="gcov is not installed")


@pytest.fixture(autouse=True)
def library(sim):
    sim.shell('gcc -shared -fPIC --coverage -u __gcov_dump -u __gcov_reset -I"$ROOT/include" "$ROOT/examples/minimal/minimal.c" -o mine.so')


def count_starts(sim, command):
    sim.shell(f"rm -f *.gcda && raftsim {command} --node ./mine.so")
    return int(re.search(r"(?m)^ *(\d+):.*:static void start\(", sim.shell("gcov --stdout *.gcda").out)[1])


def test_a_replay_saves_its_counters(sim):
    assert count_starts(sim, "replay restart.scn") >= 4


def test_two_workers_count_each_call_once(sim):
    first, second = (count_starts(sim, f"run --nodes 3..5 --seeds {seeds}") for seeds in ("1..40", "41..80"))
    assert first >= 3 * 40
    assert count_starts(sim, "run --nodes 3..5 --seeds 1..80 -j 2") == first + second
