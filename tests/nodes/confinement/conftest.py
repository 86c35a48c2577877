import os
import shlex
import sys
from pathlib import Path

import pytest


def real_files():
    """Returns all that a node could change about the files that a case sets up, and the names beside them."""
    paths = [Path("precious"), Path("data"), *Path("data").rglob("*")]
    names = [name for name in ("new", "socket") if os.path.lexists(name)]
    return names, [(path, path.stat().st_ctime_ns, path.is_file() and path.read_text()) for path in paths]


@pytest.fixture
def attempt(sim, monkeypatch):
    """Returns a function that runs raftsim beside a listener. Nothing real may change, and no temporary file may remain."""
    Path("data/empty").mkdir(parents=True)
    Path("scratch").mkdir()
    for name in ("precious", "data/customers.db"):
        Path(name).write_text("untouched\n")
    Path("elect.scn").write_text("cluster 3\nrun until leader any within 5s\n")
    monkeypatch.setenv("PYTHON", sys.executable)

    def run(call, target, arguments, status, when="election", variables="MUST_WORK=1", system=""):
        before = real_files()
        result = sim.shell(f"WHEN={when} CALL={call} TARGET={shlex.quote(target)} TMPDIR=$PWD/scratch {variables} "
                           f'"$PYTHON" "$ROOT/tests/support/listener.py" {system} raftsim {arguments}', status)
        assert real_files() == before
        assert not os.listdir("scratch")
        return result

    return run
