from pathlib import Path

import pytest


def propose(sim, node, seeds="", status=0):
    """Returns the records of the flags by name, and that of the declaration."""
    result = sim.json(f"check-node ./{node}.so --propose" + (f" --seeds {seeds}" if seeds else ""), status)
    flags = {record["flag"]: record for record in result.records("flag")}
    assert len(flags) == len(result.records("flag"))
    return flags, result.records("declaration")[0]


def seed_ranges():
    """Yields growing ranges, until a test has seen its faults. File errors and garbage each occur in one of 10 to 30 seeds."""
    yield from ("1..30", "1..100", "1..400")
    pytest.fail("400 seeds do not give the expected answer")


def test_the_flags_that_pass_are_proposed_as_code_that_passes(sim):
    expected = ("timer_resets", "prompt_replication", "strict_names", "garbage", "file_errors")
    for seeds in seed_ranges():
        flags, declaration = propose(sim, "bare", seeds)
        if all(flags[flag]["answer"] != "untested" for flag in expected):
            break
    for flag in expected:
        assert flags[flag]["answer"] == "passes" and flag in declaration["capabilities"]
    assert "snapshots" in declaration["capabilities"] and declaration["failures"] == 0
    assert flags["ends_commands"]["answer"] == "fails" and "ends_commands" not in declaration["capabilities"]
    assert flags["ends_commands"]["signature"] == "request-completion/command"
    assert "ends_reads" not in flags and all(record["answer"] != "hides" for record in flags.values())

    Path("proposed.h").write_text("\n".join(declaration["code"]) + "\n")
    node = sim.build("pasted", cflags=f"-I{sim.work}")
    sim.run(f"run --node {node} --seeds {seeds}")
    assert "next: if your Raft has " in sim.run(f"check-node {node}").out


def test_only_the_declared_flag_that_fails_is_dropped(sim):
    for seeds in seed_ranges():
        out = sim.run(f"check-node ./late_reset.so --propose --seeds {seeds}", 3).out
        if "ok    HOST_FILE_ERRORS" in out:
            break
    assert "no    HOST_TIMER_RESETS, which is declared: the node fails with contact/" in out
    _, code = out.split("This declaration passes")
    assert "HOST_TIMER_RESETS" not in code and "HOST_DISCONNECTS" in code


@pytest.mark.full
def test_a_known_finding_does_not_count_against_a_flag(sim):
    assert "ok    HOST_TIMER_RESETS" in sim.run("check-node ./late_reset.so --propose --seeds 1..25 --known known_contact.txt").out


def test_a_flag_is_not_proposed_if_one_that_it_needs_fails(sim):
    for seeds in seed_ranges():
        flags, declaration = propose(sim, "unnamed_error", seeds)
        if flags["file_errors"]["answer"] == "fails" and flags["garbage"]["answer"] != "untested":
            break
    assert "lasting_errors" not in declaration["capabilities"] and "garbage" in declaration["capabilities"]


@pytest.mark.full
def test_a_flag_is_not_proposed_if_no_seed_has_met_its_fault(sim):
    """Most seeds corrupt no file."""
    for seed in range(1, 21):
        flags, declaration = propose(sim, "bare", f"{seed}..{seed}")
        if flags["file_corruption"]["answer"] == "untested":
            assert "file_corruption" not in declaration["capabilities"]
            return
    pytest.fail("each seed counts as a test of file corruption")


def test_a_failure_that_does_not_repeat_is_no_evidence(sim, nodes_may_write):
    """Without the known finding, that failure would be examined first."""
    Path("once").touch()
    text = sim.run("check-node ./erratic.so --propose --seeds 1..25 --known known_completion.txt", 4).text
    assert "a second run did not repeat this failure: panic/" in text and "ok    HOST_TIMER_RESETS" in text


def test_a_requirement_is_only_a_hint(sim):
    out = sim.run("check-node ./unsynced.so --propose --seeds 1..20", 1).out
    [line] = [line for line in out.splitlines() if "HOST_NO_" in line]
    assert "hint  HOST_NO_POWER_LOSS: it would hide " in line
    assert "The node has these failures" in out and "This declaration adds no failure" in out


def test_nothing_is_proposed_if_most_seeds_fail(sim):
    text = sim.run("check-node ./broken.so --propose --seeds 1..20", 3).text
    assert "most seeds fail, so no capability was tried" in text and "This declaration" not in text


@pytest.mark.full
def test_a_failed_conformance_test_alone_earns_no_hint(sim):
    ranges = (f"{first}..{first + 3}" for first in range(1, 80, 4))
    passing = next(seeds for seeds in ranges if sim.run(f"run --node ./needs_two.so --seeds {seeds} --no-shrink", None).status == 0)
    out = sim.run(f"check-node ./needs_two.so --propose --seeds {passing}", 1).out
    assert 'the test "commits a command alone' in out and "hint" not in out


@pytest.mark.full
def test_a_requirement_that_hides_failed_seeds_stays_out_of_the_code(sim):
    flags, declaration = propose(sim, "needs_two", status=1)
    assert [name for name, record in flags.items() if record["answer"] == "hides"] == ["two_voters"]
    assert declaration["failures"] > 0 and "TWO_VOTERS" not in "".join(declaration["code"])
    assert "timer_resets" in declaration["capabilities"]


@pytest.mark.full
def test_a_requirement_that_replaces_one_failure_by_another_earns_no_hint(sim):
    out = sim.run("check-node ./needs_three.so --propose --seeds 1..300", 1).out
    assert "panic/panicked/alone, in " in out and "hint" not in out
