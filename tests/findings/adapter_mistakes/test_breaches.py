"""JSON marks the breach of an interface, and no other finding."""


def test_a_finding_and_a_scenario_are_marked(sim):
    assert sim.search("--node ./batch.so", "contract/host-commands-share-index", mean=2)["breach"] is True
    assert sim.json("replay batch.scn --node ./batch.so", 1).records("scenario")[0]["breach"] is True
    assert "breach" not in sim.json("replay relayed_read.scn --node ./relayed_read.so", 1).records("scenario")[0]


def test_a_known_finding_with_the_former_signature_still_accepts_a_batch(sim):
    (sim.work / "known.txt").write_text("state-machine-safety/apply-out-of-order | An entry has two commands\n")
    sim.run("run --node ./batch.so --seeds 1..10 --known known.txt")
