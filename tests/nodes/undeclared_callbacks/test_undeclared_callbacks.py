import shutil
import sys
from pathlib import Path

import pytest

from support import ROOT

FLAGS = {"read": "HOST_READS", "open_session": "HOST_SESSIONS", "change": "HOST_MEMBERSHIP", "transfer": "HOST_TRANSFERS",
         "shutdown": "HOST_SHUTDOWNS"}
INCLUDES = f"-I{ROOT}/include -I{ROOT}/sdk/c/include -I{ROOT}/sdk/cpp/include"
RUN = "run --seed 1 --steps 50 --node"


def build_c(sim, *callbacks):
    """The callbacks are never called, so one function serves for all."""
    members = "".join(f".{name} = (void *)abort, " for name in callbacks)
    source = (ROOT / "sdk/c/template/node.c").read_text()
    Path("mine.c").write_text(source.replace(".compact = compact,", f".compact = compact, {members}"))
    sim.shell(f"cc -w -shared -fPIC {INCLUDES} mine.c -o libmine.so")


@pytest.mark.parametrize("callback", FLAGS)
def test_a_callback_needs_its_flag(sim, callback):
    build_c(sim, callback)
    assert f"it has {callback}, which is never called without {FLAGS[callback]};" in sim.run(f"{RUN} libmine.so", 2).err


def test_only_an_sdk_that_fills_in_every_callback_is_accepted(sim):
    build_c(sim, *FLAGS)
    sim.run(f"{RUN} libmine.so", 2)
    build_c(sim, *FLAGS, "stacks")
    sim.run(f"{RUN} libmine.so")


def test_a_method_in_cpp_needs_its_flag(sim):
    if not shutil.which("c++"):
        pytest.skip("c++ is not installed")
    Path("mine.cpp").write_text("""#include <raftsim/sdk.hpp>
        struct Mine : raftsim::Node {
            static raftsim::Declaration declaration() { return {}; }
            explicit Mine(raftsim::Host &) {}
            void receive(uint32_t, raftsim::Bytes) override {}
            void timer(uint64_t) override {}
            void propose(uint64_t, raftsim::Bytes) override {}
            void read(int, int) {}
            void transfer(uint64_t, uint32_t) override {}
        };
        RAFTSIM_EXPORT(Mine);""")
    sim.shell(f"c++ -std=c++17 -w -shared -fPIC {INCLUDES} mine.cpp -o libmine.so")
    assert "it has transfer, which is never called without HOST_TRANSFERS" in sim.run(f"{RUN} libmine.so", 2).err


@pytest.mark.parametrize("module, word", [("raftsim", ""), ("raftsim.aio", "async")])
def test_a_method_in_python_needs_its_capability(sim, module, word):
    Path("mine.py").write_text(f"""#!{sys.executable}
import sys
sys.path.insert(0, "{ROOT}/sdk/python")
import {module}
class Mine({module}.Node):
    declaration = raftsim.Declaration()
    {word} def read(self, request): pass
{module}.serve(Mine)
""".replace("     def", "    def"))
    Path("mine.py").chmod(0o755)
    assert "it has read(), which is never called without the capability 'reads'" in sim.run(f"{RUN} ./mine.py", 2).err
