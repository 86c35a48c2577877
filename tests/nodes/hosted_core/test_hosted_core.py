import pytest

# This library is built with the program, and so with the same sanitizers.
CORE = '"${RAFTSIM%/*}/examples/libcore.so"'


@pytest.mark.parametrize("level", range(4))
def test_the_core_passes_without_a_warning(sim, level):
    sim.run(f"run --node {CORE} --level {level} --nodes 1..7 --seeds 1..150 --warnings-as-errors")


def test_the_core_is_deterministic(sim):
    sim.run(f"run --node {CORE} --seeds 1..20 --check-determinism")


@pytest.mark.parametrize("settings", ["", "--set strict-names=on --set garbage=on", "--set creation-crash=on --profile crashy",
                                      "--set file-corruption=on --profile crashy"])
def test_the_storage_of_a_real_server_passes(sim, settings):
    sim.run(f"run --node {CORE} --set storage-files=1 --seeds 1..100 {settings}")


def test_a_snapshot_may_exceed_the_short_segments_of_the_simulator(sim):
    sim.run(f"run --node {CORE} --set storage-files=1 --seeds 1..2 --profile large-snapshot")


@pytest.mark.parametrize("settings, file", [([], "wal"), (["option storage-files 1"], "data/log."),
                                            (["option storage-files 1", "file-corruption on"], "data/log.")])
def test_the_option_selects_the_files(sim, settings, file):
    lines = ["cluster 1", "mode manual", "set disk manual", *(f"set {setting}" for setting in settings), "timeout n1", "crash n1"]
    (sim.work / "crash.scn").write_text("\n".join(lines) + "\n")
    assert f"n1 loses 1 write ({file}" in sim.run(f"replay crash.scn --node {CORE} --trace").out


def test_a_loss_that_shows_only_after_a_later_crash_is_no_stall(sim):
    trace = sim.run(f"replay late_loss.scn --node {CORE} --trace").out
    assert "n3 has lost its entries" in " ".join(trace.split())


def test_the_witness_notices_what_the_files_cannot(sim):
    assert "n2 has lost its term and vote permanently" in sim.run(f"replay record_and_mark.scn --node {CORE} --trace").out
