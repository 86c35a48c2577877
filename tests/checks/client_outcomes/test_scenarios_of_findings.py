"""Up to 0.6.0, a finding below level 2 ended at any acknowledgement that preceded the apply."""


def replay(sim, last_lines, status):
    with open(sim.work / "early_acknowledgement.scn", "a") as file:
        file.write(last_lines)
    return sim.run("replay early_acknowledgement.scn --node ./replies_at_once.so", status).text


def test_its_scenario_still_reproduces_it(sim):
    assert "reproduced the expected violation" in replay(sim, "expect violation acknowledged\n", 0)


def test_its_regression_test_says_why_it_is_undecided(sim):
    assert "ends before an acknowledged command is applied" in replay(sim, "# Faults needed: none.\nexpect no violation\n", 3)


def test_a_later_command_shows_the_loss(sim):
    text = replay(sim, 'isolate n1\ndrop all\ntimeout n2\nsettle\npropose n2 "x=2"\nsettle\n', 1)
    assert "which no node has executed" in text and "after that acknowledgement" in text


def test_a_newly_kept_test_may_end_there(sim):
    sim.run("keep early_acknowledgement.scn -o kept.scn --node ./replies_at_once.so")
    sim.run("replay kept.scn --node ./replies_at_once.so --level 0")
