"""The output on a pseudo-terminal is compared with that in a pipe."""

import re

import pytest

FAILING = "run --node hosted:R01 --nodes 3 --check leader-completeness -j 1"
COMMAND = re.compile("(?:^|:) +(raftsim .*)", re.M)


def on_terminal(sim, arguments, columns, status):
    return sim.shell(f"NO_COLOR=1 script -qec 'stty cols {columns}; raftsim {arguments} 2>/dev/null' /dev/null", status).out


def words(text):
    """Leaves out the repeated message, the elapsed time, and the marks of continued comments."""
    return re.sub(r"(?m)^failed: .*(\n .*)*|[\d.]+ s\)|#", "", text).split()


@pytest.mark.parametrize(("arguments", "status"), [
    (FAILING, 1), ("run --node ./template.so --seeds 1..5", 0), ("run --help", 0), ("explain commit-quorum/too-few-copies", 0)])
def test_only_commands_and_paths_exceed_the_width(sim, arguments, status):
    whole, wrapped = sim.run(arguments, status).out, on_terminal(sim, arguments, 72, status)
    assert words(wrapped) == words(whole)
    assert [line for line in wrapped.splitlines() if len(line) > 72 and not COMMAND.search(line) and "raftsim-out/" not in line] == []
    assert all(command in wrapped for command in re.findall("raftsim run --.*", whole))


def test_the_last_lines_repeat_the_message(sim):
    lines = on_terminal(sim, FAILING, 500, 1).strip().splitlines()
    assert lines[-2] == f"failed: {lines[1].strip()}"
