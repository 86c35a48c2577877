from collections.abc import Callable

import pytest

from support import ROOT
from support.simulator import Simulator

type Edit = tuple[str, str]


@pytest.fixture
def server(sim: Simulator) -> Callable[..., str]:
    """Returns a function that creates the project of `new-node server`, and returns its option --node. Each argument is the name of a
    patch, here or in ../programs, or a text that occurs once in server.py together with its replacement."""

    def create(*changes: str | Edit, name: str = "sample") -> str:
        sim.run(f"new-node server {name}")
        source = sim.work / name / "server.py"
        for change in changes:
            if isinstance(change, str):
                patch = next(path for path in (sim.work / f"{change}.diff", ROOT / f"tests/executables/programs/{change}.patch")
                             if path.exists())
                sim.shell(f"patch --strip=1 --directory={name} --input='{patch}'")
            else:
                assert source.read_text().count(change[0]) == 1, change[0]
                source.write_text(source.read_text().replace(*change))
        return f"--node {name}/sample.server"

    return create
