def test_the_deletion_of_an_entry_gets_no_hint_about_files(sim):
    """The mutant truncates its log, although it syncs and reads its files. If promise-durable is the first check to notice that,
    the failure gets the hint of every failed probe, so it is left out."""
    failures = [test for test in sim.json("check-node hosted:R01", 1).records("situation")
                if test["answer"] == "failed" and "promise-durable" not in test["reason"]]
    assert failures and not any(test.get("hint") for test in failures)
