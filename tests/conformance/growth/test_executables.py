"""A campaign of an executable warns if its idle cluster keeps growing."""

import re
from collections.abc import Callable

import pytest
from support.simulator import Simulator

type Template = Callable[[str, str, str], None]
CAMPAIGN = "run --node sample/sample.server --nodes 3 --steps 20 --profile calm -j 1"
HEARTBEAT = "        self.deadline = time.monotonic() + HEARTBEAT_S\n"


def leak(template: Template, statement: str) -> None:
    template("server.py", "import time\n", "import time\nkept = []\n")
    template("server.py", HEARTBEAT, f"{HEARTBEAT}        {statement}\n")


def test_a_campaign_reports_a_leak_before_its_limit(sim: Simulator, template: Template) -> None:
    leak(template, "kept.append(socket.socket())")
    [warning] = sim.json(f"{CAMPAIGN} --seeds 1..10").records("warning")
    growth, command = warning["text"].removeprefix("an idle cluster keeps growing: ").split("; replay it: ")
    assert warning["kind"] == "growth"
    assert re.fullmatch(r"the open sockets of n\d went from \d+ to \d+ in \d+ s, by 10 each second", growth)
    assert growth in " ".join(sim.shell(command, 1).out.split())


def test_the_template_gets_no_warning(sim: Simulator, template: Template) -> None:
    result = sim.json(f"{CAMPAIGN} --seeds 1..10")
    assert result.records("warning") == [] and "idle cluster" not in result.text


@pytest.mark.parametrize("statement, words", [
    ("kept.append(b'x' * (2000 + len(kept)))", "the resident memory of n1 went from"),
    ("import _thread; _thread.start_new_thread(time.sleep, (9999,))", "the threads of n1 went from"),
])
def test_other_resources(sim: Simulator, template: Template, statement: str, words: str) -> None:
    leak(template, statement)
    (sim.work / "idle.scn").write_text("cluster 1\nrun 1s\nexpect no growth within 10s\n")
    assert words in sim.run("replay idle.scn --node sample/sample.server", 1).out


def test_garbage_in_a_reserved_heap_is_no_growth(sim: Simulator, template: Template) -> None:
    """Like a collector, the server fills memory that it has mapped at its start."""
    leak(template, "heap.write(b'x' * 20_000)")
    template("server.py", "kept = []", "import mmap\nheap = mmap.mmap(-1, 64 << 20, mmap.MAP_PRIVATE)\n"
             "reserve = mmap.mmap(-1, 1 << 30, mmap.MAP_PRIVATE, prot=0)")
    (sim.work / "idle.scn").write_text("cluster 1\nrun 1s\nexpect no growth within 10s\n")
    sim.run("replay idle.scn --node sample/sample.server")
