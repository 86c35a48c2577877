"""raftsim starts slow programs seldom, and their CPU time counts as its own."""

import os
import subprocess
import sys

from support.simulator import Simulator

NODE = "--node sample/sample.server"
# It adopts the orphans of a command, and prints their number.
ADOPTER = """import ctypes, os, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
os.spawnvp(os.P_WAIT, sys.argv[1], sys.argv[1:])
count = 0
try:
    while os.wait():
        count += 1
except ChildProcessError:
    print("orphans:", count)
"""


def test_a_campaign_leaves_no_orphan(sim: Simulator) -> None:
    sim.run("new-node server sample")
    campaign = f"raftsim run {NODE} --nodes 3 --seeds 1..2 --steps 30 --profile calm -j 1"
    out = subprocess.run([sys.executable, "-c", ADOPTER, *campaign.split()], capture_output=True, text=True, check=True).stdout
    assert "2 passed" in out and "orphans: 0\n" in out


def test_the_trials_of_keep_share_one_decoder(sim: Simulator, template) -> None:
    # A decoder can write no file, so each start takes a byte from a pipe.
    os.mkfifo("starts")
    pipe = os.open("starts", os.O_RDWR)
    os.write(pipe, bytes(10))
    template("decoder.py", "\n\nasync def", f"\nopen('{sim.work}/starts', 'rb', buffering=0).read(1)\n\n\nasync def")
    template("server.py", "os.fsync(file)", "pass")
    template("server.py", "os.fsync(directory)", "pass")
    (sim.work / "vote.scn").write_text("cluster 2\nrun 2s\nexpect violation promise-durable\n")
    assert "it fails until the bug is fixed" in sim.run(f"keep vote.scn {NODE}").out
    assert len(os.read(pipe, 10)) == 10 - 3  # The test's own seed has one, and so has its continuation past the warning.
