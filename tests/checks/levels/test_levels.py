"""--level lowers what the checks see of the built-in core."""

import pytest
from support.simulator import status_of


@pytest.mark.parametrize("level", [0, 1, 2])
def test_the_core_passes_and_the_summary_names_what_is_off(sim, level):
    out = sim.run(f"run --level {level} --seeds 1..60 --nodes 1..7 -v").out
    assert f"level {level}; checks that are off: " in out
    assert "(need level 3)" in out


@pytest.mark.parametrize("level", [0, 1, 2])
def test_a_snapshot_may_replace_a_state_machine_that_is_ahead_of_its_commit_index(sim, level):
    sim.run(f"run --level {level} --seeds 1..40 --profile load")


def test_no_check_is_off_at_level_3(sim):
    assert "checks that are off" not in sim.run("run --level 3 --seeds 1..5 -v").out


def test_there_is_no_level_4(sim):
    sim.run("run --level 4", 2)


@pytest.mark.parametrize("level, mutant, signature, mean", [
    (0, "RD01", "linearizable-reads/*", 41),
    (1, "P01", "promise-durable/elected-by-volatile-votes", 2),
    (2, "P03", "commit-quorum/*", 2),
])
def test_a_level_finds_a_mutant_by_a_rule_that_is_on(sim, level, mutant, signature, mean):
    """A higher level reports each of these earlier, by a rule that the summary calls off."""
    options = f"--level {level} --node mutant:{mutant} --nodes 3 --check all,-contract"
    result = sim.json(f"run {options} --seed {sim.search(options, signature, mean)['seed']}", 1)
    assert result.finding["check"] not in result.summary["checks_off"]
    assert result.finding["signature"] not in result.summary["signatures_off"]
    sim.run(f"replay {result.finding['artefact']}", status_of(result.finding))
    sim.still_fails(result.finding["scenario"])


def test_merge_keeps_the_level_and_what_is_off(sim):
    shard = sim.run("run --level 1 --seeds 1..4 --format json | tee shard.json").summary
    assert shard["level"] == 1
    assert shard["checks_off"][0] == "leader-append-only"
    assert "monotonic/commit-decreased" in shard["signatures_off"]
    assert "level 1; checks that are off: leader-append-only" in sim.run("merge -v shard.json").out
    assert "\nnot checked: " in sim.run("merge shard.json").out
    merged = sim.json("merge shard.json").summary
    assert (merged["checks_off"], merged["signatures_off"]) == (shard["checks_off"], shard["signatures_off"])
