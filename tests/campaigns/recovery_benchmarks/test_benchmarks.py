"""Each benchmark notices its kind of slowdown, and none objects to other timeouts."""

import re
from pathlib import Path

import pytest
from support.simulator import Simulator


def job(node, base, seeds=400):
    """The campaign is as short as it can be, and finds nothing."""
    return f"run --node ./{node}.so --base ./{base}.so --seeds 1..{seeds} --steps 1 --nodes 1 --profile calm"


def benchmarks(result):
    return result.summary["base"]["benchmarks"]


SLOWER = job("slow_repair", "template")


@pytest.mark.parametrize("node, base, name, figure", [
    ("keeps_backing_off", "backs_off", "catch-up", "time_us"),
    ("repeats_appends", "pipelines", "catch-up-slow-links", "packets"),
    ("slow_repair", "template", "repair", "time_us"),
    ("one_step_back", "template", "catch-up-failover", "time_us"),
    ("slow_leader", "template", "rolling-restart", "time_us"),
    ("never_compacts", "template", "stream", "disk_bytes"),
    ("forgets_count", "template", "frequent-restarts", "disk_bytes"),
    ("early_transfer", "core", "lagging-transfer", "unserved_per_100_runs"),
    ("template", "sends_first", "writes-slow-disks", "time_us"),
    ("core", "trusts_new_voters", "new-voters", "elections_per_100_runs"),
    ("resends_in_flight", "pipelines", "stream-slow-links", "packets")])
def test_a_worse_build_is_noticed(sim, node, base, name, figure):
    assert benchmarks(sim.json(job(node, base)))[name]["worse"] == figure


@pytest.mark.full
@pytest.mark.parametrize("node, names", [
    ("waits_for_heartbeat", {"writes", "reads", "writes-recovered", "reads-recovered"}),
    ("remembers_failures", {"writes-recovered", "reads-recovered"})])
def test_slower_requests_are_noticed(sim, node, names):
    assert {name for name, figures in benchmarks(sim.json(job(node, "late_apply"))).items()
            if re.fullmatch("(writes|reads)(-recovered)?", name) and figures["worse"] == "time_us"} == names


@pytest.mark.full
def test_slower_requests_at_a_follower_are_noticed(sim: Simulator) -> None:
    figures = benchmarks(sim.json(job("silent_commits", "follower_requests")))
    assert [figures[name]["worse"] for name in ("follower-writes", "follower-reads", "writes")] == ["time_us", "time_us", None]


def test_unanswered_requests_are_counted(sim: Simulator) -> None:
    figures = benchmarks(sim.json(job("never_gives_up", "follower_requests")))
    for name in ("follower-writes-lossy-links", "follower-reads-lossy-links", "deposed-leader"):
        assert figures[name]["worse"] == "unanswered_per_100_runs"
        assert (figures[name]["base"]["unanswered_per_100_runs"], figures[name]["node"]["unrecovered"]) == (0, 0)
    assert re.search(r"leaves \d+\.\d unanswered requests, against 0\.0", sim.run(job("never_gives_up", "follower_requests")).out)


def test_the_warning_has_both_figures_and_a_command(sim):
    warning = re.search(r"(?m)^warning: the recovery benchmark repair[a-z-]* takes (\d+) ms of virtual time, "
                        r"against (\d+) in the base; -v lists \d+ more benchmarks in which this figure is worse; "
                        r"replay the worst run: (.*)$", sim.run(SLOWER).out)
    assert warning and int(warning[1]) > 2 * int(warning[2])
    assert sim.shell(warning[3]).out.count("append-reply refused") >= 20


@pytest.mark.full
@pytest.mark.parametrize("level", [1, 2])
def test_less_than_a_doubling_is_noticed(sim, level):
    sim.build("late_elections", "old.so", "-UTIMEOUTS -DTIMEOUTS=1")
    out = sim.run(f"{job('late_elections', 'old')} --level {level}").out
    assert "warning: the recovery benchmark election" in out
    assert re.search(r" worse.*; largest ratio 1\.[3-9]\d \(time of election[a-z-]*\)", out)


def test_the_warning_can_be_an_error(sim):
    assert "slow-recovery" in [error["kind"] for error in sim.json(f"{SLOWER} --warnings-as-errors", 3).records("error")]


def test_a_run_that_never_recovers_counts_at_its_limit(sim):
    snapshot = benchmarks(sim.json(job("refuses_snapshot", "template")))["snapshot"]
    assert snapshot["node"]["unrecovered"] == snapshot["node"]["runs"]
    assert snapshot["node"]["time_us"] == 30_000_000
    sim.shell(snapshot["again"], 1)


def test_a_benchmark_that_neither_build_finishes_is_skipped(sim):
    assert re.search(r"snapshot +needs a build that recovers", sim.run(f"{job('refuses_snapshot', 'refuses_snapshot')} -v").out)


def test_a_benchmark_waits_for_the_setup_phase(sim):
    assert "1 passed" in sim.shell(benchmarks(sim.json(job("slow_repair_after_setup", "template")))["repair"]["again"]).out


@pytest.mark.parametrize("node, signature, options", [
    ("dies_of_snapshot", "aborted/SIGABRT", ""), ("panics_at_snapshot", "panic/", ""), ("hangs_at_snapshot", "hung", "--hang-after 3s")])
def test_a_crash_of_only_the_node_is_a_finding(sim, node, signature, options):
    sim.run(f"{job(node, 'template')} {options} --format json >job.json", 1)
    text = sim.run("merge job.json", 1).text
    assert f"0 worse, {1 if signature == 'hung' else 11} failed" in text  # A hang ends all cells of its activity.
    error = re.search(rf"new finding: the recovery benchmark snapshot fails with {signature}.*; reproduce: (.*)", text)
    assert error
    if signature != "hung":  # A replay waits half a minute for a hang.
        sim.shell(error[1], 1)


@pytest.mark.parametrize("node", ["dies_of_snapshot", "template"])
def test_a_crash_of_the_base_is_no_finding(sim, node):
    sim.build("dies_of_snapshot", "old.so")
    assert benchmarks(sim.json(job(node, "old")))["snapshot"]["crash"] is None


def test_shards_divide_the_benchmarks(sim):
    for shard in (1, 2, 3):
        sim.run(f"{SLOWER} --shard {shard}/3 -j 2 --format json >{shard}.json")
    assert benchmarks(sim.json("merge ?.json")) == benchmarks(sim.json(f"{SLOWER} -j 1"))
    assert "the recovery benchmark repair" in sim.run("merge ?.json").text
    Path("2.json").write_text(Path("2.json").read_text().replace('"worse":null', '"worse":"x"'))
    assert "malformed" in sim.run("merge ?.json", 2).err


def test_a_shard_brings_the_names_of_its_benchmarks(sim):
    """Earlier releases had other benchmarks."""
    shard = sim.run(f"{job('slow_repair', 'template', 200)} --format json").out
    Path("renamed.json").write_text(shard.replace('"repair', '"conflicting-tail'))
    assert "the recovery benchmark conflicting-tail" in sim.run("merge renamed.json").text
    for name in ("\\u001b[2J", "x" * 40):
        Path("bad.json").write_text(shard.replace('"repair"', f'"{name}"'))
        assert "malformed" in sim.run("merge bad.json", 2).err


@pytest.mark.full
@pytest.mark.parametrize("node, base", [
    ("template", "slow_repair"), ("shorter", "usual"), ("longer", "usual"), ("patient", "usual"),
    ("usual", "shorter"), ("usual", "longer"), ("usual", "patient")])
def test_a_faster_build_or_other_timeouts_get_no_warning(sim, node, base):
    assert "recovery benchmarks: 80 compared, 0 worse, 57 skipped; largest ratio " in sim.run(job(node, base)).out


def test_the_cost_follows_that_of_the_campaign(sim):
    assert {b["node"]["runs"] for b in benchmarks(sim.json(job("template", "template", 600))).values()} <= {0, 1, 2, 3}
    assert "recovery benchmarks: not run" in sim.run(job("template", "template", 199)).out


def test_skipped_benchmarks_are_reported(sim):
    out = sim.run(f"{job('template', 'template')} --level 0 -v").out
    assert "68 compared, 0 worse, 69 skipped" in out
    assert re.search(r"election +needs level 1", out)


def test_check_node_prints_the_figures_of_one_build(sim):
    assert len(re.findall(r"(?m)^  [a-z-]+(?: +\d+){7}(?: +\d+\.\d){3}$", sim.run("check-node ./template.so -v").out)) == 80
