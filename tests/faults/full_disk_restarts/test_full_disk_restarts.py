"""With any seed, about nine starts fail."""


def test_a_few_starts_fail(sim):
    trace = sim.run("replay full.scn --node ./writer.so --trace").out
    assert 2 <= sum("No space left" in line for line in trace.splitlines()) <= 20
