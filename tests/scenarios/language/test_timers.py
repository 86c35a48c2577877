import pytest
from support.simulator import Simulator

HIDDEN = "mode manual\ntimeout n1\nsettle\nat 2s snapshot n2\n"


def test_an_overdue_timer_is_named_where_it_fires(sim: Simulator) -> None:
    (sim.work / "hidden.scn").write_text(HIDDEN + "expect role n2 follower\n")
    assert "overdue timers of n2 fired in line 4" in sim.run("replay hidden.scn --node ./sleeper.so --export actions.scn", 1).text
    assert "snapshot n2  # overdue timers of n2 fire" in (sim.work / "actions.scn").read_text()
    sim.run("replay hidden.scn --node ./stale_votes.so --export actions.scn")
    assert "overdue" not in (sim.work / "actions.scn").read_text()


STALE = 'node ./sleeper.so\nmode manual\ntimeout n1\nsettle\nisolate n3\npropose n1 "x=1"\nsettle\nheal\n'


@pytest.mark.parametrize("wake", ["at 2s snapshot n3", "clock n3 jump 2s\nsnapshot n3", "at 2s heartbeat n1\ndeliver n1 -> n3"],
                         ids=["time", "jump", "packet"])
def test_a_shrunk_scenario_has_a_statement_for_each_timer(sim: Simulator, wake: str) -> None:
    sim.build("sleeper")
    (sim.work / "long.scn").write_text(f"{STALE}{wake}\nsettle {{n1 n3}}\n")
    sim.run("shrink long.scn -o short.scn -j 1")
    sim.still_fails("short.scn --node ./stale_votes.so")
    assert "\nat " not in (sim.work / "short.scn").read_text()
