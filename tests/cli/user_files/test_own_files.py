"""raftsim replaces its own unedited files, so that directories do not fill up, but never an input or a file that was edited."""

import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

FINDS = "run --node hosted:P07 --check vote-once --seeds 1..2000 -j 1"
FORMATS = ["html", "mermaid", "perfetto", "raft-trace", "shiviz"]
WRITERS = ["replay passes.scn -q --junit", "replay passes.scn -q --export", "shrink fails.scn -o",
           *(f"report passes.scn --format {name} -o" for name in FORMATS)]


def snapshot(directory="."):
    return {path: path.read_bytes() for path in Path(directory).rglob("*") if path.is_file()}


def refuses(sim, command, reason):
    before = snapshot()
    result = sim.run(command, 2)
    assert reason in result.err and not result.out
    assert snapshot() == before


def edit(path):
    with open(path, "a", encoding="utf-8") as file:
        file.write("# my analysis\n")


def count_runs(page):
    return Path(page).read_text().count('{"role":"')


# ---- named outputs ----

@pytest.mark.parametrize("writer", WRITERS)
def test_an_empty_file_and_an_earlier_output_are_replaced(sim, writer):
    Path("out").touch()
    for _ in range(2):
        os.utime("out", (0, 0))
        sim.run(f"{writer} out")
        assert Path("out").stat().st_size > 0 and Path("out").stat().st_mtime > 0
    for other in WRITERS:
        if other != writer:
            refuses(sim, f"{other} out", "cannot replace out: it is not ")


@pytest.mark.parametrize("writer", WRITERS[1:5])
def test_an_edited_output_stays(sim, writer):
    sim.run(f"{writer} out")
    whole = Path("out").read_bytes()
    for edited in (whole + b"# a note\n", whole.replace(b"n1", b"n2", 1)):
        Path("out").write_bytes(edited)
        refuses(sim, f"{writer} out", "it has been edited")


@pytest.mark.parametrize("writer", WRITERS)
def test_an_output_may_be_a_stream(sim, writer):
    sim.run(f"{writer} file")
    whole = Path("file").read_bytes()
    sim.run(f"{writer} /dev/null")
    sim.shell(f"raftsim {writer} /dev/stdout | cat >piped")
    sim.shell(f"echo before >log; raftsim {writer} /dev/stdout >>log")
    sim.shell(f"mkfifo pipe; cat pipe >named & raftsim {writer} pipe && wait $!")
    assert Path("log").read_bytes().startswith(b"before\n")
    for received in (Path("piped").read_bytes(), Path("log").read_bytes()[7:], Path("named").read_bytes()):
        if "junit" in writer:
            assert received.count(b"</testsuites>") == 1
        else:
            assert whole.startswith(received) and whole[len(received):].count(b"\n") <= 1  # It lacks only the checksum.
    assert "No space left" in sim.run(f"{writer} /dev/full", None).err


def test_a_campaign_accepts_streams_too(sim):
    out = sim.run("run --seed 1 --steps 10 --junit /dev/null --export /dev/stdout").out
    assert out.startswith("title ") and "1 passed" in out


def test_a_link_stays_and_its_target_is_written(sim):
    sim.shell("mkdir results && ln -s today.xml results/latest.xml")
    for _ in range(2):
        sim.run("replay passes.scn --junit results/latest.xml")
        assert Path("results/latest.xml").is_symlink() and "<testsuites" in Path("results/today.xml").read_text()


@pytest.mark.parametrize("option", ["--junit", "--export"])
def test_a_forgotten_name_costs_no_scenario(sim, option):
    sim.shell("mkdir scenarios && cp passes.scn scenarios && raftsim shrink fails.scn -o scenarios/copied.scn")
    refuses(sim, f"replay {option} scenarios/*.scn", "scenarios/copied.scn")
    Path("scenarios/copied.scn").rename("scenarios/shrunk.scn")
    refuses(sim, f"replay {option} scenarios/*.scn", "scenarios/passes.scn")


@pytest.mark.parametrize("command", [
    "replay tests/a.scn --export tests/a.scn", "replay tests/a.scn --export soft", "replay hard.scn --export tests/../tests/a.scn",
    "replay passes.scn tests --export tests/a.scn", "run --seed 1 --known known --export tests/a.scn",
    "run --seed 1 --known empty --junit empty", "run --node ./template.so --junit template.so",
    "run --base ./template.so --junit template.so", "run --node sample/sample.server --seed 1 --export sample/sample.server"])
def test_an_input_stays_although_raftsim_has_written_it(sim, command):
    sim.build("template")
    sim.shell("mkdir tests && raftsim replay fails.scn --export tests/a.scn && ln -s tests/a.scn soft && ln tests/a.scn hard.scn")
    sim.shell("echo 'vote-once/* | A bug | tests/a.scn' >known && touch empty && raftsim new-node server sample")
    refuses(sim, command, "it is an input file")


def test_only_an_unedited_scenario_is_shrunk_in_place(sim):
    refuses(sim, "shrink fails.scn -o fails.scn", "it is not a scenario that raftsim has saved")
    sim.run("shrink fails.scn -o short.scn")
    sim.run("fmt --check short.scn")
    sim.run("shrink short.scn -o short.scn")
    assert Path("short.scn").read_text().count("Checksum") == 1
    edit("short.scn")
    refuses(sim, "shrink short.scn -o short.scn", "it has been edited")


def test_a_kept_test_belongs_to_the_user(sim):
    sim.run("shrink fails.scn -o short.scn")
    Path("kept.scn").touch()
    sim.run("keep short.scn -o kept.scn")
    kept = Path("kept.scn").read_text()
    assert "Checksum" not in kept
    refuses(sim, "shrink fails.scn -o kept.scn", "it is not a scenario that raftsim has saved")
    for own in (kept.replace("cluster 3", "cluster    3"), "".join(line for line in kept.splitlines(True) if not line.startswith("kept"))):
        Path("kept.scn").write_text(own)
        assert "stays as it is" in sim.run("keep kept.scn -o kept.scn").err
        assert Path("kept.scn").read_text() == own


# ---- findings ----

def test_a_finding_takes_another_name_only_after_an_edit(sim):
    first = sim.json(FINDS, 1).finding
    names = set(snapshot("raftsim-out"))
    assert sim.json(FINDS, 1).finding["scenario"] == first["scenario"] and set(snapshot("raftsim-out")) == names
    edit(first["scenario"])
    edited = {name: Path(first[name]).read_bytes() for name in ("scenario", "artefact", "report")}
    for _ in range(2):
        second = sim.json(FINDS, 1).finding
        assert [second[name] for name in edited] == [first["scenario"].replace(".scn", f"-2.{end}") for end in ("scn", "run", "html")]
    assert second["scenario"] in Path(second["report"]).read_text()
    assert {name: Path(first[name]).read_bytes() for name in edited} == edited


@pytest.mark.parametrize("command, status", [("explore --node mutant:E03", 1), ("merge shard.json", 1), ("check-node hosted:E03 -j 1", 3)])
def test_a_repeated_command_adds_no_file(sim, command, status):
    sim.run(f"{FINDS} --out shard --format json >shard.json", 1)
    sim.run(command, status)
    names = set(snapshot())
    sim.run(command, status)
    assert set(snapshot()) == names


@pytest.mark.parametrize("names_scenario", [True, False])
def test_a_known_finding_keeps_its_files(sim, names_scenario):
    options = "--node ./clears_vote.so"
    seed = sim.search(options, "vote-once/vote-forgotten", mean=10)["seed"]
    scenario = sim.json(f"run {options} --seed {seed}", 1).finding["scenario"]
    Path("known").write_text(f"vote-once/vote-forgotten | A bug | {scenario + ' | ' if names_scenario else ''}when snapshot\n")
    before = snapshot()
    for _ in range(2):
        assert sim.json(f"run {options} --seed {seed} --known known", None).summary["failures"] == 0
        assert snapshot() == before


def test_a_new_finding_spares_the_scenario_of_a_known_one(sim):
    finding = sim.json(FINDS, 1).finding
    before = Path(finding["scenario"]).stat().st_ino
    Path("known").write_text(f"log-matching/* | Another bug | {finding['scenario']}\n")
    assert sim.json(f"{FINDS} --known known", 1).finding["scenario"].endswith("-2.scn")
    assert Path(finding["scenario"]).stat().st_ino == before


def test_an_old_finding_of_the_base_deletes_no_file(sim):
    """The base panics with another signature until the shrinker has removed a setting."""
    sim.build("panics_if", "new.so", "-UCONDITION -DCONDITION=1")
    sim.build("panics_if", "old.so", "-UCONDITION -DCONDITION=1 -UIS_OTHER -DIS_OTHER=config->batch_max==3")
    job = "run --node ./new.so --seed 1 --nodes 1 --steps 20 --profile calm --set batch-max=3"
    sim.run(job, 1)
    before = snapshot()
    rows = sim.json(f"{job} --base ./old.so", 3).summary["base"]["signatures"]
    assert [(row["status"], row["base_fails"]) for row in rows if row["only_node"]] == [("old", 1)]
    assert snapshot() == before


# ---- pages ----

def test_a_page_is_not_replaced_by_one_with_fewer_runs(sim):
    finding = sim.json(FINDS, 1).finding
    page = Path(finding["report"]).read_text()
    refuses(sim, f"report {finding['scenario']} -o {finding['report']}", "it is the report of a finding")
    other = sim.run(f"report {finding['scenario']}").out.strip()
    assert 0 < count_runs(other) < count_runs(finding["report"])
    for site in ("raftsim-out", "site", "site"):
        sim.run(f"report raftsim-out -o {site}")
        assert Path(site, Path(finding["report"]).name).read_text() == page
    sim.run(f"report {finding['artefact']} -o {other}")
    assert count_runs(other) == count_runs(finding["report"])
    refuses(sim, f"report {finding['scenario']} -o {other}", "it has more runs")


def test_the_page_of_a_finding_is_not_replaced_from_its_saved_run(sim):
    finding = sim.json(FINDS, 1).finding
    page = Path(finding["report"]).read_text()
    refuses(sim, f"report {finding['artefact']} -o {finding['report']}", "it is the report of a finding")
    result = sim.run(f"report {finding['artefact']}")
    assert result.out == f"{finding['artefact']}.html\n" and f"{finding['report']} was not replaced" in result.err
    assert Path(finding["report"]).read_text() == page


def test_a_gallery_keeps_a_page_with_more_runs(sim):
    sim.shell("mkdir tests site && cp passes.scn tests && raftsim report fails.scn -o site/passes.html")
    page = Path("site/passes.html").read_text()
    for _ in range(2):
        assert "site/passes.html was not replaced" in sim.run("report tests -o site").err
    assert Path("site/passes.html").read_text() == page


# ---- failures ----

@pytest.mark.parametrize("writer", WRITERS)
def test_a_full_disk_leaves_the_earlier_output(sim, writer):
    """A limit on the size of files stands for a full disk. At the higher limit, only the last bytes do not fit."""
    sim.run(f"{writer} out")
    before = snapshot()
    for limit in (0, Path("out").stat().st_size - 10):
        result = sim.shell(f"prlimit --fsize={limit} raftsim {writer} out", None)
        assert result.status in (2, 5) and "File too large" in result.err
        assert snapshot() == before


def test_an_interrupt_ends_the_wait_for_a_reader(sim):
    """raftsim flushes the result of the scenario before it opens the pipe."""
    sim.shell("mkfifo pipe")
    deadline = time.monotonic() + 60
    command = ["raftsim", "replay", "passes.scn", "--junit", "pipe"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        assert process.stdout.readline().startswith("pass")
        while process.poll() is None and time.monotonic() < deadline:
            process.send_signal(signal.SIGTERM)
            time.sleep(0.05)
        process.kill()
        assert "cannot write pipe: Interrupted" in process.communicate()[1]
