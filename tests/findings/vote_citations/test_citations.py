"""Compares the evidence about elections and reads with the trace of the same run."""

import re

import pytest

from support.simulator import with_named_checks

KINDS = {
    "vote": r"voted for n(?P<vote>\d+) in term (?P<term>\d+)",
    "election": "started an election",
    "victory": "became leader",
    "packet": r"packet that n(?P<peer>\d+) had sent in step (?P<sent>\d+)",
    "label": "had sent in step",
    "reply": r"last reply from n(?P<peer>\d+).*, to a packet of step (?P<sent>\d+)",
    "contact": r"(last|a) packet from (leader )?n(?P<peer>\d+)[, ]",
    "read": "the read began at",
    "crash": "crashed",
    "transfer": "asked to transfer",
}

# A node, the kinds of evidence that its finding must have, and the mean number of seeds for such a finding.
CASES = [
    ("hosted:E01", "election label packet vote", 7),
    ("hosted:E02", "election packet vote", 13),
    ("hosted:E03", "packet vote", 2),
    ("hosted:L01", "contact", 2),
    ("hosted:L02", "contact victory", 35),
    ("hosted:M01", "victory", 7),
    ("hosted:PV1", "packet", 5),
    ("hosted:RD05", "contact read", 35),
    ("hosted:RD08", "read transfer", 65),
    ("hosted:RD10", "contact crash", 375),
    ("hosted:RD12", "read reply", 375),
    ("hosted:T02", "transfer vote", 3),
    ("mutant:E02", "election packet vote", 18),
    ("mutant:E08", "election packet vote", 25),
]


def citations(finding):
    """Yields the kind, the item and the match for each piece of evidence with a step."""
    for item in finding.get("evidence", []):
        for kind, pattern in KINDS.items():
            found = re.search(pattern, item["text"])
            if found and item.get("step") is not None and (kind != "label" or item.get("packet")):
                yield kind, item, found


def delivers(action, source, target):
    return re.match(rf"deliver n{source} -> n{target}\b", action["action"])


def sends(trace, step, source, target):
    actions = [action for action in trace if action["step"] == int(step) and f"n{source}" in action["action"]]
    return any(re.search(f"(sends|holds) .*(n{target}|to all)", action.get("caused") or "") for action in actions)


def confirms(trace, action, kind, item, found):
    node, effects = item["node"], action.get("caused") or ""
    state = action["nodes"][node - 1]
    match kind:
        case "vote":
            return (state.get("vote"), state.get("term")) == (int(found["vote"]), int(found["term"]))
        case "election":
            return "becomes candidate" in effects
        case "victory":
            return "becomes leader" in effects and state["role"] == "leader"
        case "packet":
            return delivers(action, found["peer"], node) and sends(trace, found["sent"], found["peer"], node)
        case "label":
            return action.get("packet") == item["packet"]
        case "reply":
            return delivers(action, found["peer"], node) and sends(trace, found["sent"], node, found["peer"])
        case "contact":
            return delivers(action, found["peer"], node)
        case "read" | "crash" | "transfer":
            return action["action"].startswith(f"{kind} n{node}")


def test_the_cases_cover_each_kind_of_evidence():
    assert {kind for _, kinds, _ in CASES for kind in kinds.split()} == set(KINDS)


@pytest.mark.parametrize("node, kinds, mean", CASES)
def test_each_cited_step_is_that_event_in_the_trace(sim, node, kinds, mean):
    def has_kinds(finding):
        return finding["kind"] in ("violation", "suspect") and set(kinds.split()) <= {kind for kind, _, _ in citations(finding)}

    options = with_named_checks(f"--node {node}")
    result = sim.json(f"run {options} --seed {sim.search(options, has_kinds, mean)['seed']} --no-shrink --trace", 1)
    assert has_kinds(result.finding)
    trace = result.records("action")
    for kind, item, found in citations(result.finding):
        assert any(confirms(trace, action, kind, item, found) for action in trace if action["step"] == item["step"]), f"{kind}: {item}"
