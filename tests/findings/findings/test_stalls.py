"""A stall names what the cluster waits for and the state of each node."""

import re


def test_the_text_and_the_saved_run_have_the_same_explanation(sim):
    options = "--node mutant:T03 --nodes 3..5 --check progress"
    seed = sim.search(options, "progress/not-converged/transfer@nothing-lags", mean=25)["seed"]
    out = sim.run(f"run {options} --seed {seed} --no-shrink --out stalls -v", 3).out
    assert "stalled progress" in out
    for flag in ("", "--no-fork"):
        stall = sim.json(f"replay stalls/*.run {flag}", 3).finding
        assert stall["kind"] == "stalled"
        assert re.fullmatch(r"n\d+ .* n\d+", stall["waits_for"][0])
        assert len(stall["state"]) >= stall["nodes"]
        assert stall["state"][0].startswith("n1 (")
        assert any(re.match(r"n\d+ \(live quorum\) leads term \d+, transfers leadership to", line) for line in stall["state"])
        for line in stall["waits_for"] + stall["state"]:
            assert f"    {line}" in out
