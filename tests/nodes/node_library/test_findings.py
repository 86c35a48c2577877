import pytest

OPTIONS = "--node ./votes_twice.so --check vote-once"


@pytest.fixture
def failing_run(sim):
    return f"run {OPTIONS} --out found --seed {sim.search(OPTIONS, 'vote-once/*', 3)['seed']}"


def test_a_finding_and_its_files_name_the_library(sim, failing_run):
    assert "--node ./votes_twice.so" in sim.run(failing_run, 1).text
    assert sim.json("replay found/*.run", 3).finding["check"] == "vote-once"
    assert "\nnode ./votes_twice.so\n" in sim.shell("cat found/*.scn").out
    sim.still_fails("found/*.scn")
    sim.run("replay found/*.scn --node ./naive.so --expect pass")
    assert "node ./votes_twice.so" in sim.run("shrink found/*.run --time 1s").text


def test_a_saved_run_finds_a_moved_library_with_the_option(sim, failing_run):
    sim.run(f"{failing_run} --no-shrink", 1)
    sim.shell("mv votes_twice.so moved.so")
    assert "node './votes_twice.so': No such file" in sim.run("replay found/*.run", 2).err
    assert sim.json("replay found/*.run --node ./moved.so", 3).finding["check"] == "vote-once"
    assert "apply only to scenarios" in sim.run("replay found/*.run --node naive", 2).err


def test_another_library_at_the_same_path_is_another_build(sim, failing_run):
    sim.run(f"{failing_run} --no-shrink", 1)
    sim.build("naive", "votes_twice.so")
    assert "the finding no longer reproduces" in sim.run("replay found/*.run", 3).text


def test_a_failed_assertion_is_quoted(sim):
    seed = sim.search("--node ./asserts.so", lambda finding: finding["kind"] == "aborted", 2)["seed"]
    assert "assertion 'n->last < 9' failed" in sim.run(f"run --node ./asserts.so --seed {seed} --no-shrink", 1).text
