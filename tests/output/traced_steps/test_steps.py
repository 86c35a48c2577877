import pytest

RUN = "run --node ./restores_again.so --nodes 3 --steps 500 --set install-time=10ms --set compact-after=4 --trace"


def test_a_trace_has_as_many_steps_as_its_run(sim):
    """The summary is that of the campaign's run, which is not traced."""
    runs_with_the_line = 0
    for seed in range(1, 201):
        result = sim.json(f"{RUN} --seed {seed}")
        assert result.records("action")[-1]["step"] == result.summary["steps"]
        runs_with_the_line += "restored again" in result.out
        if runs_with_the_line == 10:
            return
    pytest.fail("too few runs install a snapshot")
