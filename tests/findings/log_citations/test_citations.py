"""Compares the evidence about logs and state machines with the trace of the same run."""

import re

import pytest

ENTRY = r"(?:c\d+\.\d+|a no-op) of term \d+"
WRONG_ENTRY = rf"n\d treats index \d+ as committed, but has {ENTRY} at index \d+, where {ENTRY} was committed by n\d in step \d+"
KEPT_ENTRY = (r"n\d kept entry \d+ of term \d+ after installing a snapshot at index \d+ in step \d+, although its log conflicts with that "
              rf"snapshot: at index \d+ it had {ENTRY}, but {ENTRY} was committed there by n\d in step \d+")
ROLLBACK = (r"n\d (moved its state machine back from index \d+ to \d+ by restoring a snapshot in step \d+; .*"
            r"|rolled back to a snapshot at index \d+ in step \d+, after applying entry \d+, .*)")
NOT_DURABLE = (rf"leader n\d of term \d+ committed entry \d+ \({ENTRY}\) on a packet from (n\d), "
               r"but it is durable on only .*\1.* would lose it in a power loss.*")
LOST = (rf"entry \d+ \({ENTRY}\) was committed by n\d in step \d+, "
        r"but n\d lacks it, and its log .* lost it in (a crash|crashes).*")


def shows(effects, text):
    """Returns whether the effects of a step include the event of the text, or None if that is not about an entry."""
    indexes = re.findall(r"(?:index|entry) (\d+)", text)
    index = int(indexes[-1]) if indexes else -1

    def covers(pattern):
        return any(int(first) <= index <= int(last or first) for first, last in re.findall(pattern, effects))

    applies, installs = covers(r"applies (\d+)(?:\.\.(\d+))?"), bool(re.search(rf"installs the snapshot at {index}\b", effects))
    events = {
        " appended ": covers(r"appends \d+/(\d+)(?:\.\.\d+/(\d+))?"),
        "advanced its state": applies or installs,
        " applied ": applies,
        " committed ": any(index <= int(last) for last in re.findall(r"commits (\d+)", effects)),
        " deleted ": any(int(first) <= index for first in re.findall(r"truncates from (\d+)", effects)),
        " restored ": installs,
        " installed ": installs,
    }
    return next((is_shown for words, is_shown in events.items() if words in text), None)


def confirmations(failure, trace):
    """Returns the number of cited steps that the trace confirms. It must contradict none."""
    count = 0
    for item in (item for item in failure["evidence"] if item.get("step") is not None):
        actions = [action for action in trace if action["step"] == item["step"]]
        assert actions, f"the trace lacks the step of {item}"
        effects = [action.get("caused") or "" for action in actions if re.search(rf"n{item.get('node')}\b", action["action"])]
        is_shown = shows("; ".join(effects), item["text"]) if effects else None
        assert is_shown is not False, f"{item} is not among {effects}"
        count += bool(is_shown)
    return count


@pytest.mark.parametrize("node, level, check, message, mean", [
    pytest.param("unverified", 2, "state-machine-safety", WRONG_ENTRY, 40, id="wrong entry"),
    pytest.param("keeps_suffix", 2, "log-matching", KEPT_ENTRY, 16, id="kept entry"),
    pytest.param("backwards", 2, "state-machine-safety", ROLLBACK, 20, id="rollback"),
    pytest.param("backwards", 0, "state-machine-safety", ROLLBACK, 20, id="rollback at level 0"),
    pytest.param("unsynced", 2, "commit-quorum", NOT_DURABLE, 2, id="not durable"),
    pytest.param("unsynced", 2, "committed-durability", LOST, 27, id="lost"),
])
def test_the_trace_of_a_seed_confirms_its_finding(sim, node, level, check, message, mean):
    options = f"--node ./{node}.so --level {level} --check {check} --nodes 3..5"
    seed = sim.search(options, lambda finding: re.fullmatch(message, finding["text"]), mean)["seed"]
    result = sim.json(f"run {options} --seed {seed} --no-shrink --trace", 1)
    assert re.fullmatch(message, result.finding["text"])
    assert confirmations(result.finding, result.records("action")) >= 2


@pytest.mark.parametrize("level", [0, 1])
def test_the_trace_of_a_scenario_confirms_a_finding_without_logs(sim, level):
    result = sim.json(f"replay unverified.scn --node ./unverified.so --level {level} --trace", 1)
    assert confirmations(result.records("scenario")[0], result.records("action")) >= 2
