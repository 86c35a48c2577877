"""Both mistakes end with exit status 2."""

import pytest


@pytest.mark.parametrize("command", ["run --node", "run --machine", "run --node ./template.so --base", "check-node"])
def test_a_truncated_library_is_refused(sim, command):
    whole = (sim.work / sim.build("template")).read_bytes()
    for size in (100, 3000, len(whole) // 2, len(whole) - 1):
        (sim.work / "cut.so").write_bytes(whole[:size])
        assert "the file is truncated" in sim.run(f"{command} ./cut.so", 2).err


@pytest.mark.parametrize("command", ["report x.scn -o x.scn", "report link.scn --format mermaid -o ./x.scn", "replay x.scn --junit x.scn"])
def test_a_report_does_not_overwrite_its_input(sim, command):
    (sim.work / "x.scn").write_text("cluster 3\n")
    (sim.work / "link.scn").symlink_to("x.scn")
    assert "would be overwritten" in sim.run(command, 2).err
    assert (sim.work / "x.scn").read_text() == "cluster 3\n"
