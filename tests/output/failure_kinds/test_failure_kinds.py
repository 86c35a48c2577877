"""The node fails in its first election, so every command meets the same failure."""

import json
import re
import shlex
import xml.etree.ElementTree as ElementTree
from dataclasses import dataclass
from itertools import product
from pathlib import Path

import pytest
from support import IS_FULL


@dataclass
class Kind:
    fault: str
    word: str
    status: int
    known: str = ""  # The pattern of an entry that accepts it, if there can be one.


KINDS = [
    Kind("violation", "violation", 1, "panic/*"),
    Kind("suspect", "suspect", 3, "vote-once/*"),
    Kind("stall", "stalled", 3, "progress/*"),
    Kind("crash", "aborted", 1, "aborted/SIGABRT/timer"),
    Kind("hang", "hung", 1, "hung"),
    Kind("nondeterminism", "nondeterminism", 4),
    Kind("unmet", "unmet", 1),
]
WORDS = "|".join(kind.word for kind in KINDS)

NODE = "--node ./node.so"
CAMPAIGN = f"run {NODE} --nodes 5 --steps 100 --profile calm --hang-after 1s"
SEED = f"{CAMPAIGN} --seed 1 --time 2s"  # The time ends the search after the suspect.
SAVE = f"raftsim {SEED} --out saved"

# This installation has scripts for fuzz targets. One of them fails at the file `bad` of its corpus, which it takes away.
FUZZER = r"""mkdir -p bin/fuzz corpus/actions && cp -n "$RAFTSIM" bin; echo '#!/bin/sh' | tee bin/fuzz/fuzz_cluster >bin/fuzz/fuzz_actions
echo 'for word; do case $word in -artifact_prefix=*) to=${word#*=}crash-1 ;; esac; done
[ -e "$1/bad" ] && mv "$1/bad" "$to" && echo "Test unit written to $to" && exit 77; exit 0' >>bin/fuzz/fuzz_actions
chmod +x bin/fuzz/*; cp election.scn corpus/actions/bad"""


@dataclass
class Command:
    """`once` runs before the first use, and `each` before every use, whatever their statuses."""

    name: str
    line: str
    lacks: str = ""  # The faults that the command cannot meet.
    once: str = ""
    each: str = ""


COMMANDS = [
    Command("run", SEED, "unmet"),
    Command("base", f"{CAMPAIGN} --base ./template.so --seeds 1..8", "unmet"),
    Command("merge", "merge shard.json", "unmet", once=f"raftsim {SEED} --format json >shard.json"),
    Command("scenario", f"replay election.scn {NODE}"),
    Command("shrunk", f"replay saved/*.scn {NODE}", "unmet hang nondeterminism", once=SAVE),
    Command("kept", f"replay kept.scn {NODE}", "unmet hang nondeterminism", once=f"{SAVE}; raftsim keep saved/*.scn -o kept.scn"),
    Command("saved", f"replay saved/*.run {NODE}", "unmet nondeterminism", once=SAVE),
    Command("check-node", "check-node ./node.so"),
    Command("fuzz", f"fuzz --time 40s -j 1 corpus {NODE}", "unmet", each=FUZZER),
]


def is_quick(kind, command):
    """Only `run` can shorten the half minute after which a node has hung."""
    return kind.fault != "hang" or command.name in ("run", "base", "merge")


CASES = [pytest.param(kind, command, id=f"{kind.fault}-{command.name}") for kind, command in product(KINDS, COMMANDS)
         if kind.fault not in command.lacks.split() and (IS_FULL or is_quick(kind, command))]

# Without FULL, each format is still tried with and without each option.
OPTIONS = ["", "-v", "--known other.txt", "-v --known other.txt"]
VARIATIONS = list(product(["text", "json"], OPTIONS)) if IS_FULL else [("text", OPTIONS[0]), ("text", OPTIONS[3]), ("json", OPTIONS[1]),
                                                                       ("json", OPTIONS[2])]


def first_words(texts):
    """An unmet expectation is described as "expected ..."."""
    found = (re.match(rf"(?:\S+: )??({WORDS}|expected)\b", text) for text in texts)
    return {match[1].replace("expected", "unmet") for match in found if match}


def words_of_text(text):
    return first_words(line.strip().removeprefix("raftsim: ") for line in text.splitlines() if not line.strip().startswith("step "))


def words_of_json(out):
    records = [json.loads(line) for line in out.splitlines()]
    words = {record["kind"] if record["type"] == "finding" else record.get("outcome") for record in records}
    return (words & {kind.word for kind in KINDS}) | first_words(record["text"] for record in records if record["type"] == "error")


def words_of_junit(path):
    return first_words(element.get("message") for element in ElementTree.parse(path).iter() if element.tag in ("failure", "error"))


def words_of_annotations(text):
    annotations = re.findall(r"(?m)^::error [^:]*title=([^:]*)::(.*)", text)
    return first_words(title if re.match(WORDS, title) else message for title, message in annotations)


@pytest.fixture
def play(sim, monkeypatch, nodes_may_write, kind, command):
    """Prepares the command, and returns a function that runs it with further options."""
    monkeypatch.setenv("PATH", str(sim.work / "bin"), prepend=":")
    # A node that stalls at once would also miss the expectations of the conformance tests, and would hang in each of them.
    fault = f"late-{kind.fault}" if kind.fault in ("stall", "hang") and command.name == "check-node" else kind.fault
    sim.build("faulty", "node.so", shlex.quote(f"-DFAULT={json.dumps(fault)}"))
    scenario = Path("election.scn")
    scenario.write_text(scenario.read_text() + {"unmet": "expect leader n2\n", "stall": "liveness\n"}.get(kind.fault, ""))
    Path("other.txt").write_text("log-matching/* | Another bug\n")
    sim.shell(f"touch once; {command.once}", None)

    def run(options, status):
        sim.shell(f"rm -rf raftsim-out; touch once; {command.each}", None)
        return sim.run(f"{command.line} {options} --junit results.xml --github", status)

    return run


@pytest.mark.parametrize("kind, command", CASES)
def test_the_word_and_the_status_agree(sim, play, kind, command):
    takes_known = command.name != "base"  # The base takes the place of that file.
    for output_format, options in VARIATIONS if is_quick(kind, command) else (VARIATIONS[0], VARIATIONS[-1]):
        options = options if takes_known else options.removesuffix("--known other.txt")
        result = play(f"--format {output_format} {options}", kind.status)
        assert (words_of_json(result.out) if output_format == "json" else words_of_text(result.text)) == {kind.word}
        assert words_of_junit("results.xml") == {kind.word}
        assert words_of_annotations(result.text) == ({kind.word} if command.name != "merge" else set())  # Its shard has annotated it.
        for report in set(sim.work.glob("raftsim-out/*.html")):
            assert set(re.findall(rf'(?:<strong>|<article [^>]*data-verdict=")({WORDS})', report.read_text())) == {kind.word}

    if kind.known and takes_known:
        Path("known.txt").write_text(f"{kind.known} | This bug\n")
        result = play("--known known.txt --format json", None)
        assert result.status in (0, 3) and not words_of_json(result.out) and not words_of_annotations(result.text)
        # No run is left to pass, and a shard has stopped at its finding.
        assert {error["kind"] for error in result.records("error")} <= {"inconclusive", "untested", "incomplete-shard"}
