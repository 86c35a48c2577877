"""A command is executed at most once, and only for a request that was not refused."""

import pytest

from support.simulator import Simulator


@pytest.mark.parametrize("level", [0, 2])
@pytest.mark.parametrize("scenario, node, signature", [
    ("deposed", "session_refusal", "acknowledged/refused-but-executed"),
    ("deposed", "sessions", None),
    ("retried", "sessions", None),
    ("quoted", "appends_twice", "exactly-once/executed-twice"),
    ("quoted", "sessions", None),
])
def test_the_verdict(sim: Simulator, scenario: str, node: str, signature: str | None, level: int) -> None:
    [record] = sim.json(f"replay {scenario}.scn --node ./{node}.so --level {level}", 1 if signature else 0).records("scenario")
    assert (record["outcome"], record.get("signature")) == ("violation" if signature else "held", signature)


def test_a_scenario_may_start_with_a_repeated_text(sim: Simulator) -> None:
    sim.run("replay first_logs.scn")
