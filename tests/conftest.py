"""Makes pytest collect the files of cases (README.md), and gives tests in Python their fixtures."""

import os
import re
import subprocess
from functools import partial
from pathlib import Path

import pytest

from support import IS_FULL, ROOT
from support.cases import check_campaign, check_golden, check_shrunk
from support.header import SUFFIXES, Header
from support.simulator import Simulator

RULE_SUBJECTS = ("checks", "dialects", "liveness")


def pytest_addoption(parser):
    parser.addoption("--rewrite", action="store_true", help="write the present output into the golden files, and shrink missing scenarios")
    parser.addoption("--measure", action="store_true", help="write the mean numbers of seeds into the headers of nodes")


@pytest.fixture
def sim(request, tmp_path, monkeypatch):
    """A Simulator for the program $RAFTSIM, in a temporary directory that is also the current one."""
    program = Path(os.environ.get("RAFTSIM", ROOT / "build/raftsim")).resolve()
    assert program.is_file(), f"{program} does not exist: run ./dev test, or set RAFTSIM"
    monkeypatch.setenv("PATH", str(program.parent), prepend=os.pathsep)
    monkeypatch.setenv("RAFTSIM", str(program))
    monkeypatch.setenv("ROOT", str(ROOT))
    monkeypatch.setenv("LC_ALL", "C.UTF-8")
    for name in ("GITHUB_ACTIONS", "GITHUB_STEP_SUMMARY", "NO_COLOR"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.chdir(tmp_path)
    return Simulator(request.path.parent, tmp_path)


@pytest.fixture(scope="session")
def other_landlock(tmp_path_factory):
    library = tmp_path_factory.mktemp("landlock") / "other_landlock.so"
    subprocess.run(["cc", "-shared", "-fPIC", ROOT / "tests/data/other_landlock.c", "-o", library], check=True)
    return library


@pytest.fixture
def nodes_may_write(other_landlock, monkeypatch):
    """Like let_nodes_write of lib.sh."""
    monkeypatch.setenv("LD_PRELOAD", str(other_landlock))


@pytest.fixture
def template(sim):
    """Creates the project of `new-node server`. Returns a function that replaces a text, which must occur once, in one of its files."""
    sim.run("new-node server sample")

    def edit(name, old, new):
        path = sim.work / "sample" / name
        text = path.read_text()
        assert text.count(old) == 1, f"{name} has '{old}' {text.count(old)} times"
        path.write_text(text.replace(old, new))

    return edit


class Case(pytest.Function):
    def reportinfo(self):
        return self.path, 0, f"{self.path.name}: {self.name}"


class NodeFile(pytest.File):
    def collect(self):
        campaigns = Header(self.path).campaigns
        searches = [campaign for campaign in campaigns if campaign.patterns and self.path.parent.parent.name in RULE_SUBJECTS]
        for number, campaign in enumerate(searches, 1):
            yield Case.from_parent(self, name=f"scenario {number}", callobj=partial(check_shrunk, self.path, campaign, number))
        for campaign in campaigns:
            name = " ".join(filter(None, [campaign.verdict, campaign.patterns, campaign.options]))
            case = Case.from_parent(self, name=name, callobj=partial(check_campaign, self.path, campaign))
            if campaign.is_full or (campaign in searches and not self.config.getoption("measure")):
                case.add_marker("full")
            yield case


class GoldenFile(pytest.File):
    def collect(self):
        yield Case.from_parent(self, name="output", callobj=partial(check_golden, self.path))


def pytest_collect_file(file_path, parent):
    kind = NodeFile if file_path.suffix in SUFFIXES else GoldenFile if file_path.suffix == ".golden" else None
    return kind.from_parent(parent, path=file_path) if kind and file_path.with_name("TOPIC").exists() else None


def cases_of_other_commits(items):
    """.ci/run sets ROTATION to a number, with which a topic of .ci/rotation runs a share of its cases, and at least one."""
    shares = dict(re.findall(r"(?m)^(\w+) (\d+)$", (ROOT / ".ci/rotation").read_text()))
    if not (os.environ.get("ROTATION") and items):
        return []
    count = min(int(shares.get(items[0].path.parent.name, 1)), len(items))
    return [item for index, item in enumerate(items) if index % count != int(os.environ["ROTATION"]) % count]


def pytest_collection_modifyitems(config, items):
    omitted = [item for item in items if item.get_closest_marker("full") and not IS_FULL]
    omitted += cases_of_other_commits([item for item in items if item not in omitted])
    config.hook.pytest_deselected(items=omitted)
    items[:] = [item for item in items if item not in omitted]


def pytest_sessionfinish(session):
    """A skip is not a pass, so it ends as that of a script does (tools/ci/test_summary.sh)."""
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    for report in terminal.stats.get("skipped", []):
        terminal.write(f"\nskipped: {report.longrepr[2].removeprefix('Skipped: ')}\n")
        session.exitstatus = session.exitstatus or 77
