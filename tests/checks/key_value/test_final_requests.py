"""After the faults, a store must still do all that it offers, and hold every key."""

import pytest

NODE = "--node ./kv_store.so"
STALL = "progress/not-applied/clients@"
FILL = f"run {NODE} --profile fill -j 1 --no-shrink"


@pytest.mark.parametrize("bug, variant, text", [
    ("no-watches", "no-watch", "no node serves a new watch: watch n"),
    ("follower-drops-writes", "put-unanswered", "neither serves nor refuses a put: put n"),
])
def test_a_request_that_is_never_served_is_a_stall(sim, monkeypatch, bug, variant, text):
    monkeypatch.setenv("BUG", bug)
    assert text in sim.run(f"replay restart.scn {NODE}", 3).text
    assert sim.search(NODE, STALL + variant, 10)


def test_an_own_operation_that_never_succeeds_again_is_a_warning(sim, monkeypatch):
    monkeypatch.setenv("CALL", "verify")
    warning = "an own operation succeeded at no node after the faults"
    assert "warning" not in sim.run(f"replay restart.scn {NODE}").text
    monkeypatch.setenv("BUG", "dead-call")
    assert f"{warning}: verify: no reply" in sim.run(f"replay restart.scn {NODE}").text
    campaign = f"run {NODE} --seeds 1..20 --nodes 1 --profile crashy --steps 200"
    assert any(notice["text"].startswith(warning) for notice in sim.json(campaign).records("warning"))
    for command in (campaign, f"replay restart.scn {NODE}"):
        assert warning in sim.run(f"{command} --warnings-as-errors", 3).err


@pytest.mark.parametrize("policy", ["shedding", "one-watch"])
def test_a_store_may_refuse_requests(sim, monkeypatch, policy):
    monkeypatch.setenv("POLICY", policy)
    monkeypatch.setenv("CALL", "verify")
    sim.run(f"run {NODE} --seeds 1..60 --steps 300 --nodes 1..7 --max-undecided 0 --warnings-as-errors")


def test_a_get_must_return_every_key_whatever_the_local_gets_do(sim, monkeypatch):
    monkeypatch.setenv("STORE", "no-revisions")
    puts = [f"put n1 k{key} v{key}\nrun 10ms" for key in range(1, 10)]
    (sim.work / "keys.scn").write_text("\n".join(["elect n1", *puts, "liveness", ""]))
    sim.run(f"replay keys.scn {NODE}")
    assert "k7 returns absent" in sim.shell(f"BUG=get-misses-key KEY=k7 raftsim replay keys.scn {NODE}", 1).text


@pytest.mark.parametrize("key", ["k1000", "k1001"])
def test_every_key_of_a_full_store_is_read(sim, monkeypatch, key):
    monkeypatch.setenv("STORE", "no-revisions")
    monkeypatch.setenv("BUG", "loses-key")
    monkeypatch.setenv("KEY", key)
    assert f"{key} returns absent" in str(sim.json(f"{FILL} --seeds 1..10", None).finding)


@pytest.mark.parametrize("variable, value", [("SNAPSHOTS", "1"), ("CALL", "compact")])
def test_a_full_store_compacts_before_its_restart(sim, monkeypatch, variable, value):
    monkeypatch.setenv("STORE", "no-revisions")
    monkeypatch.setenv(variable, value)
    monkeypatch.setenv("BUG", "short-compaction")
    found = sim.json(f"{FILL} --seeds 1..10", None).finding
    assert "returns absent" in str(found)
    monkeypatch.delenv("BUG")
    summary = sim.json(f"{FILL} --seed {found['seed']}").summary
    assert summary["sometimes"]["full store read after its restart"] > 0
