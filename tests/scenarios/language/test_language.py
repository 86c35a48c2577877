import pytest
from support.simulator import Simulator

LED = "elect n1\nrun 1s\n"
WRITE = 'propose n1 "x=1"\n'


def replay(sim: Simulator, text: str, options: str = "", status: int = 0) -> str:
    (sim.work / "test.scn").write_text(text + "\n")
    return sim.run(f"replay test.scn --node ./template.so {options}", status).text


PASSING = {
    "total loss": f'loss 100%\n{WRITE}expect not committed "x=1" for 2s\nheal\nexpect converged within 3s',
    "loss on one link": f'loss n1 -> n2 100%\n{WRITE}expect committed "x=1" within 50ms\nexpect not log n2 has "x=1" for 30ms',
    "loss in one direction": f'loss rest -> n1 100%\n{WRITE}expect not committed "x=1" for 1s\nexpect log n2 has "x=1"',
    "loss in both directions": f'loss rest -- n1 100%\n{WRITE}expect not log n2 has "x=1" for 1s',
    "a later line wins": f'loss 100%\nloss n1 -- n2 0%\n{WRITE}expect committed "x=1" within 50ms',
    "one link heals": f'loss 100%\nheal n1 -- n2\n{WRITE}expect committed "x=1" within 50ms\nexpect not log n3 has "x=1"',
    "latency": f'latency 30ms..40ms\n{WRITE}expect not committed "x=1" for 59ms\nexpect committed "x=1" within 50ms',
    "slow replies": f'latency followers -> leader 1s\n{WRITE}expect not committed "x=1" for 1s\nexpect committed "x=1" within 50ms',
    "slow packets arrive after heal": f'latency 60s\n{WRITE}run 20ms\ncrash n1\nheal\nexpect log n2 has "x=1" within 30ms',
    "liveness ends both": "latency 60s\nrun 1s\nloss 100%\nliveness within 10s",
    "within, and then for": "crash n1\nexpect term n2 >= 2 within 1s for 1s",
}


@pytest.mark.parametrize("links", ["", "set links tcp\n"], ids=["default", "tcp"])
def test_links_change_during_a_run(sim: Simulator, links: str) -> None:
    for name, lines in PASSING.items():
        (sim.work / f"{name}.scn").write_text(f"{links}{LED}{lines}\n")
    assert f"{len(PASSING)} passed" in sim.run("replay . --node ./template.so --seeds 1..10").text


def test_loss_has_its_probability(sim: Simulator) -> None:
    replay(sim, f"{LED}loss n2 -> n1 25%\nrun 100s", "--export actions.scn")
    actions = (sim.work / "actions.scn").read_text()
    lost, delivered = actions.count("drop n2 -> n1"), actions.count("deliver n2 -> n1")
    assert 0.2 < lost / (lost + delivered) < 0.3
    sim.run("replay actions.scn")


def test_a_lasting_expectation_fails_when_it_stops_holding(sim: Simulator) -> None:
    assert "(old is n1)" in replay(sim, f"{LED}let old = leader\nisolate old\nexpect leader old for 5s", status=1)
    # This one holds at both ends of its time.
    assert "but after 0." in replay(sim, f"{LED}crash n1\nexpect not alive candidate for 5s", status=1)


def test_only_the_role_candidate_needs_level_1(sim: Simulator) -> None:
    for line in "crash follower", "let a = leader", "partition {leader} rest", "loss n1 -> follower 5%", "expect not alive candidate":
        replay(sim, LED + line, "--level 1")
        assert ("needs level 1" in replay(sim, LED + line, "--level 0", 3 * ("candidate" in line))) == ("candidate" in line)


@pytest.mark.parametrize("level", [0, 1, 2])
def test_names_links_and_committed_need_no_level(sim: Simulator, level: int) -> None:
    lines = f'let a = n1\nlatency rest -> a 1s\n{WRITE}expect not committed "x=1" for 1s\nexpect committed "x=1" within 1s'
    replay(sim, LED + lines, f"--level {level}")


def test_a_role_without_an_effect_gets_advice(sim: Simulator) -> None:
    assert "let old = leader" in replay(sim, f"{LED}crash leader\nrun 2s\nrestart leader", status=1)
    assert "partition {leader} rest" in replay(sim, LED + "partition {leader} {n1 n2 n3}", status=1)
    assert '  try: propose leader "x=1"  # ' in replay(sim, "propose x=1", status=2)


FINDING = """node ./stale_votes.so
run 2s
let stale = follower
loss stale -- rest 100%
propose leader "x=1"
expect committed "x=1" within 1s for 1s
crash leader
heal
timeout stale
expect alive stale for 1s
"""


def test_a_finding_with_roles_is_formatted_shrunk_reported_and_kept(sim: Simulator) -> None:
    sim.build("stale_votes")
    (sim.work / "roles.scn").write_text(FINDING)
    assert sim.run("fmt roles.scn").out == FINDING
    assert "leader-completeness" in sim.run("replay roles.scn", 1).text
    sim.run("replay roles.scn --expect pass", 1)
    sim.run("shrink roles.scn -o short.scn")
    sim.still_fails("short.scn")
    sim.run("report roles.scn -o roles.html")
    sim.run("keep roles.scn -o kept.scn")
    sim.run("replay kept.scn --node ./stale_votes.so", 1)
    sim.run("replay kept.scn --node ./template.so")


def test_settle_keeps_the_order_of_a_link(sim):
    waiting = "expect waiting n1 -> n2 append 2"
    lines = ["cluster 3", "mode manual", "set links tcp", "elect n1", "settle", 'propose n1 "x=1"', "hold n1 -> n2", "heartbeat n1",
             waiting, "settle", waiting, "expect waiting n1 -> n3 append 0"]
    (sim.work / "held.scn").write_text("\n".join(lines))
    assert "1 passed" in sim.run("replay held.scn").out
