"""Each test builds a variation of store.c as store.so, which worn.scn names."""

import platform
import re

import pytest

# Each of the two bugs occurs in at least two of five seeds, so these miss one with a probability below exp(-10).
SEEDS = 20
CAMPAIGN = f"run --machine ./store.so --nodes 1 --steps 100 --seeds 1..{SEEDS} --keep-going"

SIGNATURES = {
    "null_write": "SIGSEGV/use_{}",
    "in_libc": "SIGSEGV/use_{}",
    "aborts": "SIGABRT/use_{}",
    "exits": "exit-3/use_{}",
    "asserts": "SIGABRT/use_{}: index == 0",
    "panics": "SIGABRT/panic: {} at entry N, N, store.go:N",
}
# The signal of a trap, and unwinding from a call of a null pointer, depend on the processor.
if platform.machine() == "x86_64":
    SIGNATURES |= {"traps": "SIGILL/use_{}", "null_call": "SIGSEGV/use_{}"}


def signatures(sim, store):
    sim.build(store, "store.so")
    result = sim.json(f"{CAMPAIGN} --no-shrink", 1)
    assert result.summary["runs"] == SEEDS
    return {finding["signature"] for finding in result.findings}


def shrink_worn(sim, store, options=""):
    """Returns the shrunk scenario, which must have just the commands that the crash in use_worn() needs."""
    sim.build(store, "store.so")
    scenario = sim.run(f"shrink worn.scn {options} | tee shrunk.scn").out
    assert re.search('kept "(aborted|panic)/', scenario)
    assert re.findall(r'"(open|use)', scenario) == ["open", "use", "use", "use"]
    return scenario


@pytest.mark.parametrize("store", SIGNATURES)
def test_each_bug_has_one_signature(sim, store):
    assert signatures(sim, store) == {"aborted/" + SIGNATURES[store].format(bug) for bug in ("closed", "worn")}


def test_a_stack_overflow_has_one_signature_whichever_function_hits_the_end(sim):
    assert signatures(sim, "recurses") in ({"aborted/SIGSEGV/even"}, {"aborted/SIGSEGV/odd"})


def test_a_fault_of_the_unwinder_does_not_change_the_signal(sim):
    assert [signature.split("/")[:2] for signature in signatures(sim, "corrupts_stack")] == [["aborted", "SIGABRT"]] * 2


def test_offsets_distinguish_functions_without_symbols(sim):
    found = signatures(sim, "stripped")
    assert len(found) == 2
    assert all(re.fullmatch(r"aborted/SIGSEGV/store\.so\+0x[0-9a-f]+", signature) for signature in found)


@pytest.mark.parametrize("store", ["exits", "asserts", "panics", "stripped", "one_function"])
def test_shrinking_keeps_the_crash(sim, store):
    shrink_worn(sim, store)
    sim.still_fails("shrunk.scn")


def test_shrinking_keeps_a_crash_in_a_child_process(sim):
    assert "in use_worn" in shrink_worn(sim, "null_write", "--node ./minimal.so")


def test_each_crash_is_shrunk_and_merged_by_itself(sim):
    sim.build("null_write", "store.so")
    assert sim.run(f"{CAMPAIGN} --out found --format json | tee shard.json", 1).summary["runs"] == SEEDS
    merged = sim.run("merge shard.json --out merged", 1).out
    assert "use_closed" in merged and "use_worn" in merged
    for directory in ("found", "merged"):
        scenarios = "".join(path.read_text() for path in sim.work.glob(f"{directory}/*.scn"))
        assert sorted(re.findall(r"(?m)^title.* in (use_\w+)", scenarios)) == ["use_closed", "use_worn"]


def test_each_crash_has_a_row_in_the_table(sim):
    sim.build("null_write", "store.so")
    assert sim.run(f"{CAMPAIGN} --no-shrink", 1).out.partition("first seed")[2].count("SIGSEGV/use_") == 2


def test_no_fork_crashes_in_the_process_that_a_debugger_has_started(sim):
    sim.build("prints_process", "store.so")
    result = sim.shell("echo $$; exec raftsim replay --no-fork worn.scn --node ./minimal.so")
    assert re.findall(r"crash in process (\d+)", result.err) == [result.out.split()[0]]
