"""A needless election around a restart is a finding."""


def test_the_shrunk_scenario_keeps_the_restart(sim):
    scenario = sim.shrink("--node ./backoff.so --profile calm --nodes 3 --steps 50", "stability/election-after-restart", 184)
    assert "restart n" in scenario.read_text()


def test_a_blocked_leader_is_a_suspect(sim):
    assert sim.json("replay restart.scn --node ./blocked.so", 3).records("scenario")[0]["outcome"] == "suspect"
