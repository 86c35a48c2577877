import platform
from pathlib import Path

import pytest

PAIR_POINTS = ("pair of crashes", "quorum needs a pair's victim")
RESAVE = "            self.save()  # A killed process may have left it unsynced.\n"


def server(sim, recovery=RESAVE):
    """Creates the server template, which saves by a rename, with another last line of its recovery."""
    if platform.machine() != "x86_64":
        pytest.skip("executables need x86-64")
    sim.run("new-node server sample")
    source = Path("sample/server.py")
    assert RESAVE in source.read_text()
    source.write_text(source.read_text().replace(RESAVE, recovery))
    sim.shell("sed -i '/^messages/d' sample/sample.server")  # Its early warnings would come before the harm.
    return "--node sample/sample.server --nodes 3 --steps 500"


def counts(sim, options):
    return sim.json(f"run {options}").summary["sometimes"]


@pytest.mark.parametrize("options", ["--node ./template.so --level 0", "--node hosted:raft --level 1",
                                     "--node hosted:raft+tasks --level 0"])
def test_a_correct_node_passes_its_pairs_and_no_other_kind_counts_one(sim, options):
    pairs = counts(sim, f"{options} --profile pairs --seeds 1..12 --check-determinism")
    rounds = counts(sim, f"{options} --profile rounds --seeds 1..12")
    for point in PAIR_POINTS:
        assert pairs[point] > 0
        assert rounds[point] == 0


@pytest.mark.full
def test_a_server_that_trusts_an_unsynced_rename_loses_a_write(sim):
    """About one seed in five finds it, and the campaign ends there. The loss can also stall the cluster before a client sees it."""
    finding = sim.json(f"run {server(sim, '')} --profile pairs --seeds 1..50 --no-shrink --check all,-progress", None).finding
    assert finding["check"] == "key-value" or finding.get("variant") == "copy-differs"


def test_the_recovery_of_an_executable_is_interrupted(sim):
    assert counts(sim, f"{server(sim)} --profile crashy --seeds 1..3")["recovery interrupted"] > 0


def test_a_server_whose_recovery_writes_nothing_is_not_interrupted_later(sim):
    options = f"{server(sim, '')} --profile crashy --seeds 1..2"
    points = sim.json(f"run {options} --keep-going --no-shrink", None).summary["sometimes"]
    assert points["crash"] > 0
    assert points["recovery interrupted"] == 0


@pytest.mark.full
def test_a_server_that_rewrites_its_state_in_place_as_it_recovers_cannot_start_again(sim):
    """The rewrite is over before the first sync, so only a crash between its file calls destroys the state."""
    rewrite = """\
            with open("state", "w") as file:
                json.dump([self.term, self.vote, self.log], file)
                file.flush()
                os.fsync(file)
"""
    finding = sim.json(f"run {server(sim, rewrite + RESAVE)} --profile crashy --seeds 1..30 --no-shrink", 1).finding
    assert "JSONDecodeError" in str(finding)
