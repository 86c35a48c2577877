import pytest

ADVERSARY = "run --profile adversary"


def counts(sim, options):
    return sim.json(options).summary["sometimes"]


@pytest.mark.parametrize("node", ["raft", "hosted:raft", "hosted:raft+polls", "hosted:raft+tasks"])
def test_most_moves_have_their_effect_despite_sticky_voters(sim, node):
    points = counts(sim, f"{ADVERSARY} --node {node} --seeds 1..40 --set pre-vote=on --set check-quorum=on")
    effects = [name for name in points if name.startswith("move ") and ": " in name]
    assert len(effects) == 9
    for name in effects:
        assert points[name] > 0.5 * points[name.split(":")[0]], name


def test_logs_conflict_more_often_than_under_random_faults(sim):
    def truncations(profile):
        return counts(sim, f"run --node ./template.so --profile {profile} --nodes 3..5 --steps 1000 --seeds 1..60")["conflict truncated"]

    assert truncations("adversary") > 2 * truncations("swarm")


def test_a_run_is_deterministic_and_ends_with_the_liveness_phase(sim):
    assert sim.json(f"{ADVERSARY} --node hosted:raft --seeds 1..20 --check-determinism").summary["recovery"]["runs"] >= 10


@pytest.mark.parametrize("options", ["--node raft", "--node hosted:raft", "--node hosted:raft+tasks --set links=tcp",
                                     "--node hosted:raft --level 0", "--node hosted:raft --level 1"])
def test_its_actions_lead_a_scenario_to_the_same_state(sim, options):
    for seed in range(1, 4):
        sim.run(f"{ADVERSARY} {options} --seed {seed} --export run.scn")
        assert sim.run("replay run.scn").err == ""


@pytest.mark.parametrize("options", ["--nodes 1", "--nodes 2", "--nodes 40", "--steps 0", "--set client=0", "--set warm-up=20",
                                     "--node hosted:raft+no-storage", "--node naive"])
@pytest.mark.parametrize("level", ["", "--level 0", "--level 1"])
def test_a_run_passes_even_if_few_moves_are_possible(sim, options, level):
    sim.run(f"{ADVERSARY} {options} {level} --seeds 1..5")


def test_the_default_campaign_has_moves_also_with_a_base(sim):
    assert counts(sim, "run --node hosted:raft+tasks --base hosted:raft --seeds 1..13")["move elect"] > 0


@pytest.mark.parametrize("level", [0, 1])
def test_below_level_2_nodes_are_left_behind_until_they_need_a_snapshot(sim, level):
    points = counts(sim, f"{ADVERSARY} --node ./template.so --level {level} --seeds 1..40 --check-determinism")
    assert points["run of the adversary"] == 40
    assert points["snapshot installed"] > 20
    assert (points["move elect: elected"] > 0) == (level == 1)
