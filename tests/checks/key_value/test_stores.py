import re

import pytest

NODE = "--node ./kv_store.so"
STORES = ["", "plain", "no-revisions"]
STALL = "progress/not-applied/clients@"

# The bug, the kind of store, its finding, and the mean number of seeds for that.
BUGS = [
    ("stale-get", "plain", "key-value/not-linearizable@stale-read", 60),
    ("early-compare", "no-revisions", "key-value/not-linearizable@wrong-compare", 4),
    ("snapshot-loses", "plain", "key-value/not-linearizable", 15),
    ("cut-value", "plain", "key-value/never-written", 3),
    ("false-refusal", "", "key-value/failed-write-seen", 4),
    ("forwards-twice", "", "key-value/two-revisions", 4),
    ("revision-order", "no-revisions", "key-value/revision-order", 3),
    ("revision-back", "", "key-value/revision-goes-back", 3),
    ("watch-wrong-key", "", "key-value/revision-reused", 5),
    ("old-copy", "", "key-value/read-lacks-change", 3),
    ("expires", "", "key-value/extra-delete", 5),
    ("watch-goes-back", "", "key-value/watch-goes-back", 4),
    ("watch-skips-snapshot", "", "key-value/watch-skips-change", 15),
    ("watch-drops-tombstone", "", "key-value/watch-skips-change", 30),
    ("early-progress", "", "key-value/watch-skips-change", 3),
    ("bad-id", "", "contract/host-invalid-request", 2),
    ("no-event-revision", "", "contract/host-no-revision", 2),
    ("no-puts", "plain", STALL + "no-put", 2),
    ("no-gets", "plain", STALL + "no-get", 2),
    ("follower-hangs", "plain", STALL + "no-get", 2),
    ("needs-all", "plain", STALL + "no-put", 10),
    ("follower-skips", "no-revisions", STALL + "copy-differs", 6),
    ("watch-stops", "", STALL + "watch-lags", 5),
    ("now-is-dead", "", STALL + "watch-lags", 2),
    ("now-skips", "", STALL + "watch-lags", 2),
    ("stuck-key", "plain", STALL + "write-fails", 2),
    ("no-late-cas", "no-revisions", STALL + "write-fails", 2),
    ("no-deletes", "", STALL + "write-fails", 2),
    ("dirty-local-get", "no-revisions", "key-value/not-linearizable", 8),
    ("hot-key", "no-revisions", "key-value/not-linearizable", 100),
]


@pytest.mark.parametrize("store", STORES)
def test_a_correct_store_passes(sim, monkeypatch, store):
    monkeypatch.setenv("STORE", store)
    summary = sim.json(f"run {NODE} --seeds 1..100 --max-undecided 0 --warnings-as-errors").summary
    assert all(operation["succeeded"] > 0 for operation in summary["operations"])
    monkeypatch.setenv("SETUP_PHASE", "1")
    sim.run(f"run {NODE} --seeds 101..115 --max-undecided 0 --check-determinism")


@pytest.mark.parametrize("bug, store, signature, mean", BUGS)
def test_a_wrong_store_fails(sim, monkeypatch, bug, store, signature, mean):
    monkeypatch.setenv("STORE", store)
    monkeypatch.setenv("BUG", bug)
    finding = sim.search(NODE, signature, mean)
    assert finding["check"] == "contract" or any("operation" in item for item in finding["evidence"])


@pytest.mark.parametrize("bug", ["early-compare", "watch-goes-back"])
def test_a_finding_shrinks_to_a_scenario(sim, monkeypatch, bug):
    monkeypatch.setenv("BUG", bug)
    sim.shrink(f"{NODE} --nodes 3 --steps 300", "key-value/*", 8)


def test_a_stall_names_the_nodes_that_are_left_out(sim, monkeypatch):
    monkeypatch.setenv("STORE", "plain")
    monkeypatch.setenv("BUG", "needs-all")
    assert "the cluster must work without n" in str(sim.search(NODE, STALL + "no-put", 10)["evidence"])


def test_json_has_the_cited_operations(sim, monkeypatch):
    monkeypatch.setenv("BUG", "stale-get")
    evidence = sim.json(f"replay deposed.scn {NODE}", 1).records("scenario")[0]["evidence"]
    old, new, get = [item["operation"] for item in evidence if "operation" in item]
    assert [(o["type"], o["key"], o["value"]) for o in (old, new, get)] == [("put", "k1", "v2"), ("put", "k1", "v4"), ("get", "k1", "v2")]
    assert old["last_step"] < new["first_step"] < new["last_step"] < get["first_step"]


@pytest.mark.parametrize("lines, problem", [
    ("put n1 k1 v1; put n1 k2 v1", "each value can be written only once"),
    ("watch n1 w1; watch n2 w1", "an earlier watch has that name"),
    ("watch n1 w1; cancel n2 w1", "no such watch is open at the node"),
    ("put n1 k999999 v1; load n1 1", "the run has too many operations, keys or values"),
    ("put n1 k1 absent", "expected a value such as v1"),
    ("call n1 compact", "needs the operation of a `call`"),
    ("get n1 k0", "expected a key such as k1"),
], ids=lambda text: text[:20])
def test_a_wrong_statement_names_its_problem(sim, lines, problem):
    (sim.work / "wrong.scn").write_text(lines.replace("; ", "\n") + "\n")
    result = sim.run(f"replay wrong.scn {NODE}", None)
    assert result.status != 0 and problem in result.text


@pytest.mark.parametrize("name", ["Compact", "7zip", "two words"])
def test_an_own_operation_needs_a_valid_name(sim, monkeypatch, name):
    monkeypatch.setenv("CALL", name)
    assert "each of its own operations needs a name" in " ".join(sim.run(f"run {NODE} --seed 1", 2).err.split())


def test_a_scenario_says_what_the_node_lacks(sim):
    assert "a key-value store" in sim.run("replay operations.scn --node hosted:raft", None).text
    assert "watches" in sim.shell(f"STORE=plain raftsim replay operations.scn {NODE}", None).text


@pytest.mark.parametrize("bug, operation, error", [("no-calls", "defragment", "not allowed"), ("no-compaction", "compact", "denied")])
def test_an_operation_that_never_succeeds_is_a_warning_also_in_shards(sim, monkeypatch, bug, operation, error):
    monkeypatch.setenv("BUG", bug)
    monkeypatch.setenv("CALL", "defragment")
    campaign = f"run {NODE} --seeds 1..30 --steps 400"
    whole = sim.json(f"{campaign} --warnings-as-errors", 3)
    for shard in (1, 2):
        sim.run(f"{campaign} --shard {shard}/2 --format json >{shard}.json")
    merged = sim.json("merge 1.json 2.json")
    assert merged.summary["operations"] == whole.summary["operations"]
    for notices in (whole.records("error"), merged.records("warning")):
        assert any(n["text"].startswith(f"{operation} never succeeded") and n["text"].endswith(error) for n in notices)


def test_conformance_tests_use_puts_and_gets(sim, monkeypatch):
    def answers(status):
        return {test["shows"]: test["answer"] for test in sim.json("check-node ./kv_store.so", status).records("situation")}

    correct, read = answers(0), "serves a read (8)"
    assert correct[read] == correct["restarts from its disk after a crash"] == "held"
    monkeypatch.setenv("BUG", "no-gets")
    assert answers(1)[read] != "held"


def test_two_builds_of_a_store_are_mixed(sim):
    sim.run(f"run {NODE} --upgrade {sim.build('kv_store', 'new.so')} --seeds 1..20")


def test_a_store_runs_the_benchmarks(sim):
    out = sim.run("check-node ./kv_store.so -v").out
    for benchmark in ("writes", "reads-silent", "catch-up", "catch-up-lossy-links"):
        assert re.search(rf"(?m)^  {benchmark} +[\d. ]+$", out)


@pytest.mark.parametrize("fault, status", [("isolate n1", 0), ("cut n1 -> n2", 1)])
def test_local_gets_show_a_commit_that_was_not_acknowledged(sim, fault, status):
    (sim.work / "commit.scn").write_text(f'elect n1\nrun 100ms\n{fault}\npropose n2 "x"\nexpect not committed "x" for 60ms\n')
    sim.run(f"replay commit.scn {NODE}", status)


def test_the_liveness_phase_of_a_scenario_needs_a_put(sim):
    (sim.work / "idle.scn").write_text("liveness\n")
    sim.run(f"replay idle.scn {NODE}")
    assert "no put succeeds" in sim.shell(f"BUG=no-puts raftsim replay idle.scn {NODE}", None).text


@pytest.mark.parametrize("bug, status", [("", 0), ("stale-get", 1)])
def test_a_key_with_a_long_history_is_checked(sim, monkeypatch, bug, status):
    monkeypatch.setenv("BUG", bug)
    requests = [f"put n1 k1 v{value}\nsettle\nget n1 k1\nsettle" for value in range(1, 201)]
    end = ["isolate n1", "timeout n2", "settle", "put n2 k1 v999", "settle", "get n1 k1", "settle"]
    (sim.work / "long.scn").write_text("\n".join(["mode manual", "timeout n1", "settle", *requests, *end, ""]))
    sim.run(f"replay long.scn {NODE}", status)


def test_an_early_seed_restores_thousands_of_keys(sim, monkeypatch):
    monkeypatch.setenv("STORE", "plain")
    monkeypatch.setenv("BUG", "small-snapshots")
    assert sim.search(NODE, lambda finding: finding["kind"] == "aborted", 3)


def test_about_half_of_the_seeds_keep_changing_the_leader(sim, monkeypatch):
    monkeypatch.setenv("STORE", "plain")
    traces = [sim.run(f"run {NODE} --nodes 3 --seed {seed} --trace").text for seed in range(1, 21)]
    assert sum(trace.count("  partition {") >= 10 for trace in traces) >= 7


def test_the_traffic_shows_the_leader(sim):
    (sim.work / "roles.scn").write_text(
        "run 2s\nlet old = leader\nput old k1 v1\nexpect result old k1 ok within 100ms\nisolate old\nrun 2s\n"
        "let new = leader\nput new k1 v2\nexpect result new k1 ok within 100ms\n")
    sim.shell(f"STORE=plain raftsim replay roles.scn {NODE} --seeds 1..20")


@pytest.mark.parametrize("bug, store, anomaly, mean", [
    ("stale-get", "plain", "stale read: get", 100),
    ("snapshot-loses", "plain", "lost write: get", 60),
    ("false-refusal", "", "a refused write took effect: ", 4),
])
def test_a_finding_names_its_anomaly(sim, monkeypatch, bug, store, anomaly, mean):
    monkeypatch.setenv("STORE", store)
    monkeypatch.setenv("BUG", bug)
    assert sim.search(NODE, lambda finding: anomaly in str(finding), mean)


def test_a_stall_quotes_errors_and_no_heartbeats(sim, monkeypatch):
    monkeypatch.setenv("BUG", "no-puts")
    (sim.work / "idle.scn").write_text("liveness\n")
    text = sim.run(f"replay idle.scn {NODE}", 3).text
    assert "requests, most often with: " in text and "packets repeat" not in text
