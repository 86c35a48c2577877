"""`not checked` names the features that a node lacks, and the faults that it or a setting excludes."""

import pytest

from support import ROOT

SEEDS = "--seeds 1..2 --steps 50"


def unchecked(sim, command):
    """Returns the items of the line that follow those of the properties."""
    line = next(line for line in sim.run(command).out.splitlines() if line.startswith("not checked: "))
    return line.removeprefix("not checked: ").split("; ")[-1].split(", ")


def test_a_node_with_every_feature_omits_nothing(sim):
    assert sim.json(f"run {SEEDS}").summary["omitted"] == {}


@pytest.mark.parametrize("options, name, reason", [
    ("--node ./template.so", "reads", "without HOST_READS"),
    ("--node ./template.so", "membership changes", "without HOST_MEMBERSHIP"),
    ("--node ./unsynced.so", "power losses", "excluded by HOST_NO_POWER_LOSS"),
    ("--node hosted:raft --set links=tcp", "reordered packets", "excluded by --set links"),
    ("--node hosted:raft --set client=0", "writes", "excluded by --set client"),
])
def test_every_format_names_an_omission(sim, options, name, reason):
    assert name not in sim.json(f"run --node hosted:raft {SEEDS}").summary["omitted"]
    for shard in (1, 2):
        sim.run(f"run {options} {SEEDS} --shard {shard}/2 --format json >{shard}.json")
    for command in (f"run {options} {SEEDS}", "merge 1.json 2.json"):
        assert name in unchecked(sim, command)
        assert f"{name} ({reason})" in sim.run(f"{command} -v").out
        assert sim.json(command).summary["omitted"][name] == reason


def test_a_rare_feature_is_named_only_with_v(sim):
    assert "wiped disks" not in unchecked(sim, f"run --node ./template.so {SEEDS}")
    assert "wiped disks (without HOST_WIPES)" in sim.run(f"run --node ./template.so {SEEDS} -v").out


def test_a_server_omits_the_operations_that_its_client_lacks(sim, template):
    campaign = "run --node sample/sample.server --nodes 3 --seed 1 --steps 10 --profile calm"
    assert sim.json(campaign).summary["omitted"].keys() == {"replacements of members", "deletes", "compare-and-sets", "watches"}
    template("sample.server", "local-get leader checksum", "leader")
    assert {"local gets", "checksums"} <= set(unchecked(sim, campaign))


def test_a_shard_of_an_earlier_release_claims_no_omission(sim):
    assert sim.json(f"merge {ROOT}/tests/compat/released/3a06f157/shards/held-*.json").summary["omitted"] == {}
