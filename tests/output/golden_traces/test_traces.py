import re
from pathlib import Path

import pytest


@pytest.mark.parametrize("golden", sorted(Path(__file__).parent.glob("*.golden")), ids=lambda path: path.stem)
def test_a_trace_fits_into_120_columns(golden):
    trace = [line for line in golden.read_text().splitlines() if line.startswith(" ")]
    assert len(trace) > 2 and max(map(len, trace)) <= 120


def test_a_crash_within_a_step_precedes_that_step_in_json(sim):
    actions = sim.json("replay crash.scn --trace").records("action")
    texts = [action["action"] for action in actions if action["step"] <= 4]
    assert texts[texts.index("crash n3 before end") + 1] == "timeout n3"


@pytest.mark.parametrize("pattern", [
    pytest.param(r"(?m)^( +\d+ +[\d.]+  )crash (n\d) before end\n\1timeout \2", id="a crash before its step"),
    pytest.param(r'propose n\d c\d+\.\d+ "put \w+ \d+"', id="the text of a generated command"),
])
def test_the_trace_of_a_seeded_run_shows(sim, pattern):
    run = "run --machine kv --nodes 3 --profile crashy --steps 300 --trace"
    assert any(re.search(pattern, sim.run(f"{run} --seed {seed}").out) for seed in range(1, 201))
