"""Clients wait while a leader has many uncommitted commands, but not for no-ops whose commit is hidden."""

from support.simulator import Simulator


def test_clients_ask_a_leader_whose_log_has_only_no_ops(sim: Simulator) -> None:
    elections = "run 1s\ncrash n1\nrestart n1\n" * 300  # Clients wait at 256 uncommitted commands.
    (sim.work / "no_ops.scn").write_text(f"cluster 1\nworkload rate 100/s clients 1\n{elections}run 1s\nfinally workload\nliveness\n")
    sim.run("replay no_ops.scn --node ./early_reply.so --level 1")
