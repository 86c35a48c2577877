def test_a_regression_test_that_ends_at_the_commit_waits_for_the_deadline(sim):
    assert "is still leader" in sim.run("replay removal.scn --node ./never_hands_over.so", 1).text
    sim.run("replay removal.scn --node ./hand_over.so")
