import re
import sys
from pathlib import Path

import pytest

from support import DATA, ROOT
from support.header import SUFFIXES, Header
from support.simulator import Simulator


def run_topic(sim, files, status, options=""):
    Path("topic").mkdir(exist_ok=True)
    for name, text in {"TOPIC": "", **files}.items():
        Path("topic", name).write_text(text)
    return sim.shell(f'PYTHONPATH="$ROOT/tests" {sys.executable} -m pytest -q --tb=line -p conftest topic {options}', status).text


def test_each_wrong_expectation_fails(sim):
    text = run_topic(sim, {
        "correct.case": "A node.\n\nbase: hosted:raft\nfails: * in 1 of 1 seeds\nshrinks: * in 1 of 1 seeds\n",
        "wrong.case": "A node.\n\nbase: hosted:E03\npasses: 100 seeds\nfails: vote-once in 1 of 1 seeds\n",
        "stale.patch": "A node.\n\nbase: template\npasses: 1 seeds\n--- a/node.c\n+++ b/node.c\n@@ -1 +1 @@\n-no such line\n+\n",
        "output.golden": "A command.\n$ echo new\nold\n",
        "status.golden": "A command.\n$ false | cat\n",
    }, 1)
    assert re.search(r"(?m)^7 failed in ", text)


def test_rewriting_changes_output_and_rates_but_no_status(sim):
    fixed = "A command.\n$ echo fixed\n[exit status 1]\n"
    run_topic(sim, {
        "output.golden": "A command.\n\n$ echo new; false\nold\n[exit status 1]\n\n## A comment.\n$ pwd\n",
        "status.golden": fixed,
        "wrong.case": "A node.\n\nbase: hosted:E03\nfails: vote-once/* in 1 of 999 seeds\n",
    }, 1, "--rewrite --measure")
    rewritten = Path("topic/output.golden").read_text()
    assert rewritten == "A command.\n\n$ echo new; false\nnew\n[exit status 1]\n\n## A comment.\n$ pwd\n$PWD\n"
    assert Path("topic/status.golden").read_text() == fixed
    assert Header(Path("topic/wrong.case")).campaigns[0].seeds < 10


def test_a_fragment_is_refused_and_so_is_a_missing_paragraph(sim: Simulator) -> None:
    filters = ["grep -o a", "grep -Eo a", "grep -E -e 'a|b' -o", "grep --only-matching a", "paragraph b"]
    files = {f"{number}.golden": f"A command.\n$ echo a | {text}\na\n" for number, text in enumerate(filters)}
    files["whole.golden"] = "A command.\n$ echo a -o | grep 'a -o' | sort -o sorted\n"
    assert re.search(r"(?m)^5 failed, 1 passed in ", run_topic(sim, files, 1, "--rewrite"))


def test_a_skip_is_not_a_pass(sim):
    assert "\nskipped: no tool\n" in run_topic(sim, {"test_it.py": "import pytest\ndef test_it(): pytest.skip('no tool')\n"}, 77)


@pytest.mark.parametrize("text", ["", "base: template\npasses: 5 seeds\n", "A node.\n\nbase: template\n", "A node.\n\npasses: 5 seeds\n",
                                  "A node.\n\nbase: template\npasses: 5 seeds\nfail: * in 1 of 2 seeds\n"])
def test_an_incomplete_header_is_refused(tmp_path, text):
    (tmp_path / "node.case").write_text(text)
    with pytest.raises(ValueError, match="node.case"):
        Header(tmp_path / "node.case")


def test_no_campaign_is_stated_where_nothing_runs_it():
    paths = [path for path in ROOT.glob("tests/*/nodes/*") if path.suffix in SUFFIXES]
    assert DATA / "nodes/template.case" in paths
    assert [path for path in paths if Header(path).campaigns] == []


def test_each_scenario_and_each_node_without_a_campaign_is_named_by_another_file():
    unused = []
    for topic in ROOT.glob("tests/*/*/TOPIC"):
        texts = {path: path.read_text(errors="replace") for path in topic.parent.iterdir() if path.is_file()}
        runs_all_scenarios = any('.parent.glob("*.scn")' in text for text in texts.values())
        for path in texts:
            is_passive = (path.suffix == ".scn" and not runs_all_scenarios) or (path.suffix in SUFFIXES and not Header(path).campaigns)
            if is_passive and not any(path.stem in text for other, text in texts.items() if other != path):
                unused.append(path)
    assert unused == []
