"""The comments of a shrunk scenario connect its statements with the finding."""

import re

import pytest


def steps_of(sim, lines):
    (sim.work / "head.scn").write_text("\n".join(lines) + "\n")
    return sim.json("replay head.scn --expect pass", None).records("scenario")[0]["steps"]


@pytest.mark.parametrize("node", ["level0", "level1", "any_log"])
def test_each_cited_step_is_named_at_its_statement(sim, node):
    sim.run(f"shrink lost.scn --node ./{node}.so -o shrunk.scn")
    lines = (sim.work / "shrunk.scn").read_text().splitlines()
    failure = sim.json("replay shrunk.scn --expect pass", 1).records("scenario")[0]
    assert any(line.endswith(f"fails at step {failure['steps']}") for line in lines)
    assert any(re.match(r"# Faults in this scenario: [^.]*(partitions|delays|pauses)", line) for line in lines)
    cited = {item.get("step") for item in failure["evidence"]} - {None, failure["steps"]}
    assert cited
    for step in cited:
        [number] = [number for number, line in enumerate(lines) if re.search(rf"includes steps? (\d+, )*{step}\b", line)]
        assert steps_of(sim, lines[:number]) < step <= steps_of(sim, lines[: number + 1])


@pytest.mark.parametrize("node, comment", [("any_log", r"n1 commits up to \d"), ("level0", "n1 applies up to 2")])
def test_a_comment_has_the_progress_that_the_level_shows(sim, node, comment):
    assert re.search(f"# .*{comment}", sim.run(f"shrink lost.scn --node ./{node}.so").out)


def test_a_comment_has_the_size_of_a_large_command(sim):
    options = "--node ./large.so --nodes 3"
    out = sim.run(f"run {options} --seed {sim.search(options, 'panic/panicked/too-large', mean=9)['seed']}", 1).out
    assert "too large" in out
    assert re.search(r"(?m)^    propose n[1-3] c[\d.]+ +# a command of \d{3,4} bytes", out)
    assert re.search(r"(?m)^    # c\d+\.\d+ is request \d+ of client", out)
