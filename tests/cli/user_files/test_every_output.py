"""Every output is aimed at a user's file, which must stay intact. The last test finds the outputs that lack such a case."""

import re
from dataclasses import dataclass
from pathlib import Path

import pytest
from support import ROOT

NOTES = "These are my notes.\n"
SEEDS = "--seeds 1..2 --steps 10"
FINDS = "run --node hosted:P07 --check vote-once --seeds 1..2000 -j 1"
SHARD = f"raftsim {FINDS} --out shard --format json >shard.json"
EXPLORES = "explore --node mutant:E03"
SLOWER = "run --node ./slow_leader.so --base ./template.so --seeds 1..400 --steps 1 --nodes 1 --profile calm"

# This installation has scripts for fuzz targets. One of them fails at each file `bad` of its corpus.
FUZZER = r"""mkdir -p bin/fuzz && cp "$RAFTSIM" bin && echo '#!/bin/sh' | tee bin/fuzz/fuzz_cluster >bin/fuzz/fuzz_actions
echo 'for word; do case $word in -artifact_prefix=*) to=${word#*=}crash-1 ;; esac; done
[ -e "$1/bad" ] && cp "$1/bad" "$to" && echo "Test unit written to $to" && exit 77; exit 0' >>bin/fuzz/fuzz_actions
chmod +x bin/fuzz/* && ln -sf "${RAFTSIM%/*}/fuzz/mutants" bin
mkdir -p corpus/actions && grep -v ^expect fails.scn >corpus/actions/bad"""
FUZZES = "fuzz --node hosted:P07 --time 20s -j 1 corpus"


@dataclass
class Output:
    """`setup` runs first, whatever its status. The files that match `pattern` then become the user's, or else the file of that name does.
    The command must refuse one of them by its path, or by the directory that it `names`, unless it `takes` another name."""

    covers: str
    command: str
    pattern: str = "mine"
    status: int = 2
    setup: str = ""
    takes: str = ""
    names: str = ""
    is_full: bool = False


def repeated(covers, command, pattern, status=1, takes="raftsim-out/*-2*.scn", setup="true"):
    return Output(covers, command, pattern, status, f"{setup}; raftsim {command}", takes)


def report(name, covers):
    return Output(f"report {name}, {covers}", f"report passes.scn --format {name} -o mine")


EVENTS = "report_events.c:save_events"
OUTPUTS = [
    Output("run --junit, STORE_JUNIT, junit.c:junit_save", f"run {SEEDS} --junit mine"),
    Output("replay, replay --junit", "replay passes.scn --junit mine"),
    Output("replay --junit", "replay raftsim-out/*.run --junit mine", setup=f"raftsim {FINDS} --no-shrink"),
    Output("merge --junit", "merge shard.json --junit mine", setup=f"raftsim run {SEEDS} --format json >shard.json"),
    Output("fuzz --junit", "fuzz --junit mine"),
    Output("check-node --junit", "check-node naive --junit mine"),
    Output("lab --junit", "lab --junit mine"),
    Output("line-coverage --junit", "line-coverage --junit mine"),
    Output("run --export, STORE_EXPORT", "run --seed 1 --export mine"),
    Output("replay --export", "replay passes.scn --export mine"),
    Output("lab --export", "lab --seed 1 --export mine"),
    Output("line-coverage --export", "line-coverage --seed 1 --export mine"),
    Output("shrink, shrink --output, shrink_progress.c:save_text", "shrink fails.scn -o mine"),
    Output("keep, keep --output, regression_test.c:save", "keep fails.scn -o mine.scn", "mine.scn"),
    Output("keep", "keep fails.scn", "scenarios/fails.scn"),
    Output("fmt, fmt --write, command_fmt.c:rewrite_file", "fmt --write mine"),
    Output("replay --dump, STORE_NEW, node_dump.c", "replay passes.scn --node hosted:raft --dump mine"),
    Output("replay --dump", "replay passes.scn --node hosted:raft --dump dump", "dump/n1/log", names="create dump:"),
    Output("new-node, command_new_node.c", "new-node c project", "project/node.c", names="create project:"),

    # `lab` and `line-coverage` pass these options on to `run`.
    Output("run --continue, lab --continue, line-coverage --continue, STORE_UPDATE, resume_file.c", f"run {SEEDS} --continue mine"),
    Output("run --continue", f"run {SEEDS} --continue next", "next.running"),
    Output("run --update-rates, lab --update-rates, line-coverage --update-rates, known_rate.c:rewrite",
           f"run {SEEDS} --known mine --update-rates"),
    Output("merge --update-rates", "merge shard.json --known mine --update-rates", setup=f"raftsim run {SEEDS} --format json >shard.json"),
    Output("run --out, lab --out", f"run {SEEDS} --out mine"),
    Output("explore --continue, explore_file.c:explore_save", "explore --depth 1 --continue mine"),

    # ---- reports ----
    report("html", "report, report --output, STORE_REPORT, report_html.c:save_page"),
    report("play", "STORE_PLAY, report_play.c:save_play_page"),
    report("mermaid", f"STORE_MERMAID, {EVENTS}"),
    report("perfetto", f"STORE_PERFETTO, {EVENTS}"),
    report("raft-trace", f"STORE_RAFT_TRACE, {EVENTS}"),
    report("shiviz", f"STORE_SHIVIZ, {EVENTS}"),
    Output("report", "report passes.scn", "passes.html"),
    Output("report", "report . -o site", "site/passes.html"),
    Output("STORE_GALLERY, report_gallery.c:write_index", "report . -o site", "site/index.html"),
    Output("report_gallery.c:copy_page", "report raftsim-out -o site", "site/hosted*.html",
           setup=f"raftsim {FINDS}; raftsim report raftsim-out -o site"),
    Output("STORE_OVERVIEW, campaign_page.c:campaign_page_save", "report raftsim-out", "raftsim-out/index.html",
           setup=f"raftsim {FINDS} --no-shrink"),

    # ---- the files of --out ----
    repeated("run, STORE_SCENARIO", FINDS, "raftsim-out/*.scn"),
    repeated("STORE_SAVED_RUN, saved_run.c:saved_run_save", FINDS, "raftsim-out/*.run"),
    repeated("run", FINDS, "raftsim-out/*.html"),
    repeated("finding_files.c:save_shrunk_scenario", f"{FINDS} --base hosted:raft", "raftsim-out/hosted*.scn"),
    repeated("STORE_SUMMARY, campaign_record.c:campaign_record_save", f"run {SEEDS}", "raftsim-out/campaign.summary",
             status=0, takes="", setup="mkdir raftsim-out"),
    repeated("run --recheck, lab --recheck, line-coverage --recheck, recheck.c:recheck_end", f"{FINDS} --no-shrink --recheck",
             "raftsim-out/*.failures", takes=""),
    repeated("benchmark_file.c:save_benchmark_run", SLOWER, "raftsim-out/*-slow-recovery.scn", 0),
    repeated("check-node, check-node --out, node_suite.c:node_test_save", "check-node hosted:E03 -j 1", "raftsim-out/*.scn", 3),
    repeated("idle_test.c:add_replay", "check-node ./grows.so -j 1", "raftsim-out/idle-cluster.scn", 0),
    repeated("finding_files.c:save_as_scenario", "check-node ./dies_of_streak.so -j 1", "raftsim-out/check-*.scn"),
    repeated("explore, explore --out, counterexample.c:counterexample_save", EXPLORES, "raftsim-out/*-vote-once.scn"),
    repeated("explore", EXPLORES, "raftsim-out/*-election-safety.scn"),
    repeated("merge, merge --out, shard_merge.c:report_groups", "merge shard.json", "raftsim-out/*.scn", setup=SHARD),
    repeated("merge", "merge shard.json", "raftsim-out/merged.html", takes="raftsim-out/merged-2.html", setup=SHARD),
    repeated("fuzz, fuzz --out", FUZZES, "raftsim-out/*.scn", setup=FUZZER),
    Output("fuzz", FUZZES, "raftsim-out/hosted_P07-fuzz-election-safety.html", 1, FUZZER, "raftsim-out/*-2.html"),

    # ---- scripts ----
    *(Output("line-coverage, line-coverage --out", "line-coverage", f"raftsim-out/line-coverage/{name}", setup="touch go.mod")
      for name in ("unreached.txt", "profile.txt", "lcov.info", "node.so")),
    *(Output("adapters", "adapters build pysyncobj --path .", f"build/adapters/{name}", names="replace build/adapters/pysyncobj")
      for name in ("pysyncobj", "pysyncobj/main.c", "pysyncobj.d/main.c")),
    Output("lab", "lab solution/src", "build/lab/src.so", setup='"$ROOT/sdk/lab/tests/assemble.sh" solution 2025', is_full=True),
]

# These write no file, or only one that cannot be the user's.
HARMLESS = {
    "check-machine", "explain", "list", "completions", "bench",
    "detect", "fuzz_trial.c",  # The corpus is in a directory from mkdtemp().
    # tests/nodes/confinement shows that these change only their own directory and the files of tools.
    "temporary.c", "tool_files.c", "preload.c",
    "temporary_state.c:forget_file",  # It removes a file from that directory.
    "github.c:open_summary",  # It appends.
    "subprocess.c", "backtrace_places.c",  # They open /dev/null.
    "target.c:save_and_continue", "near_corpus.c:near_corpus_add",  # They create a file only if its name is unused.
    "corpus.c", "fuzz_campaign.c:handle_finding",  # See test_the_fuzzer_loses_no_file_of_its_corpus.
    "fuzz_saved_run.c",  # It fuzzes raftsim's own reader, and no command starts it.
    "store.c",
}
INPUT_OPTIONS = ("--known", "--path")


@pytest.mark.parametrize("output", [
    pytest.param(output, id=f"{output.command} -> {output.pattern}", marks=[pytest.mark.full] * output.is_full) for output in OUTPUTS])
def test_a_file_of_another_kind_stays_intact(sim, monkeypatch, output):
    monkeypatch.setenv("PATH", str(sim.work / "bin"), prepend=":")
    sim.shell(output.setup, None)
    files = list(Path().glob(output.pattern)) if "*" in output.pattern else [Path(output.pattern)]
    assert files
    for file in files:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(NOTES)
    result = sim.run(output.command, output.status)
    assert [file.read_text() for file in files] == [NOTES] * len(files)
    if output.takes:
        assert list(Path().glob(output.takes))
    else:
        assert any((output.names or str(file)) in result.text for file in files)
    if output.status == 2 and "copy_page" not in output.covers:  # The overview of that site is still written.
        assert not result.out
    assert not list(Path().rglob("*.tmp"))


def test_the_fuzzer_loses_no_file_of_its_corpus(sim):
    sim.shell(f"{FUZZER}; touch corpus/actions/.gitkeep corpus/actions/{'a' * 40}; echo 'vote-once/* | A bug' >known")
    bad = Path("corpus/actions/bad").read_text()
    sim.shell(f"bin/raftsim {FUZZES} --known known", 3)
    assert Path("corpus/failing/bad").read_text() == bad
    assert [path.name for path in Path("corpus/actions").iterdir() if not path.name.startswith("start-")] == [".gitkeep"]


def outputs_of_the_interface(sim):
    text = sim.run("--help").out
    commands = re.findall(r"(?m)^  ([a-z-]+)  +[a-z]", text) + re.search(r"itself: (.*)", text)[1].split(", ")
    yield from commands
    for command in commands:
        for name, rest in re.findall(r"(?m)^  (?:-\w, )?(--[a-z-]+)(.*)", sim.run(f"{command} --help").out):
            if name not in INPUT_OPTIONS and re.match(r" (FILE|DIR)\b| +(write|rewrite|save) .*\bfile", rest) or name == "--recheck":
                yield f"{command} {name}"
    yield from (f"report {line.split()[0]}" for line in sim.run("list formats").out.splitlines())


def outputs_of_the_source():
    """Yields each kind of store_kind.h, and each function that writes, renames or deletes a real file."""
    yield from re.findall(r"(?m)^    (STORE_\w+),", (ROOT / "sim/base/common/store_kind.h").read_text())
    call = re.compile(r'(?<![\w>.])(store_(open|begin|file|copy|scenario)|unlink(at)?|remove|rename(at2?)?|rmdir|creat|truncate|freopen)\('
                      r'|\b(fopen|gzopen)\(.*, "(w|a|r\+)|(?<![\w>.])(open(at)?|\w+_addopen)\(.*O_(WRONLY|RDWR)')
    for path in (path for top in ("sim", "reports", "fuzz") for path in (ROOT / top).rglob("*.c")):
        if "tests" in path.relative_to(ROOT).parts or path.is_relative_to(ROOT / "sim/linux"):  # The files of sim/linux are simulated.
            continue
        function = ""
        for line in re.sub(r"(?s)/\*.*?\*/", "", path.read_text()).splitlines():
            if definition := re.match(r"\w.*?(\w+)\((?!\()", re.sub(r"^(\[\[\w+]] |__attribute__\S* \d, \d\)+ )+", "", line)):
                function, line = definition[1], line[definition.end():]
            if call.search(line):
                yield f"{path.name}:{function}"


def test_every_output_has_a_case(sim):
    covered = HARMLESS | {name for output in OUTPUTS for name in output.covers.split(", ")}
    found = {*outputs_of_the_interface(sim), *outputs_of_the_source()}
    files = {name.partition(":")[0] for name in found}
    assert {name for name in found if name not in covered and name.partition(":")[0] not in covered} == set()
    assert covered - found - files == set(), "these no longer write"
