import pytest


@pytest.mark.parametrize("node, count", [("./counts_requests.so", 1), ("./template.so", 0), ("hosted:raft", 0)])
def test_only_other_bytes_get_a_warning_which_mentions_padding(sim, node, count):
    result = sim.json(f"run --node {node} --nodes 3 --seeds 1..5 --check-determinism")
    texts = [warning["text"] for warning in result.records("warning") if warning["kind"] == "packet-bytes"]
    assert len(texts) == count and all("padding" in text for text in texts)
