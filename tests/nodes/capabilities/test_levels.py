import pytest

# A warning needs 30 runs with an attempt, which about 50 seeds give.
TRANSFERS = "run --node ./ignores_transfers.so --seeds 1..160 --steps 400 --set operator=20ms --check all,-progress,-transfer"


@pytest.mark.parametrize("node, reason", [
    ("next_indexes", "next indexes, which need level 3"),
    ("recovery", "recovery, which needs level 2"),
])
def test_a_capability_above_the_level_is_rejected_in_one_line(sim, node, reason):
    result = sim.run(f"run --node ./{node}.so", 2)
    assert reason in result.err and result.err.count("\n") == 1 and not result.out


def test_tasks_turn_off_no_rule_of_contact(sim):
    summary = sim.json("run --node ./tasks.so --seeds 1..20").summary
    assert not [signature for signature in summary["signatures_off"] if signature.startswith("contact/")]


def test_the_summary_says_that_contact_is_off_below_level_2(sim):
    assert "contact" in sim.json("run --node hosted:L16 --level 1 --seed 1 --profile calm").summary["checks_off"]


def test_roles_show_that_no_transfer_has_worked(sim):
    assert "leadership transfer never worked" in sim.run(f"{TRANSFERS} --level 1").text


def test_level_0_gives_no_warning_about_transfers(sim):
    sim.run(f"{TRANSFERS} --level 0 --warnings-as-errors")
