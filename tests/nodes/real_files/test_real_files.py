import sys

import pytest


def warnings(sim, node, file, mode):
    """The campaign also has inherited files open, among them its standard error, and writes files of its own."""
    result = sim.shell(f"FILE={file} MODE={mode} PYTHON='{sys.executable}' raftsim run --node {node} --seeds 1..4 --steps 50 -j 2 "
                       "--check-determinism --junit junit.xml --format json 7>inherited 2>errors")
    return [warning["text"] for warning in result.records("warning") if warning["kind"] == "real-file"]


@pytest.mark.parametrize("node", ["./opens_file.so", "./program.sh"])
def test_a_file_that_is_open_for_writing_gets_one_warning(sim, node):
    [text] = warnings(sim, node, "state", "w")
    assert "/state open for writing" in text


@pytest.mark.parametrize("node, file, mode", [
    ("./opens_file.so", "TOPIC", "r"),
    ("./opens_file.so", "/dev/null", "a"),
    ("./opens_file.so", "/dev/stderr", "a"),
    ("./opens_file.so", "counters.profraw", "a"),
    ("./program.sh", "program.log", "a"),
])
def test_other_files_get_none(sim, node, file, mode):
    assert warnings(sim, node, file, mode) == []
