"""Each stall shrinks to a short scenario with the fault that it needs."""


def shrink_stall(sim, node, mean):
    scenario = sim.shrink(f"--node ./{node}.so", "progress/*", mean)
    assert sum(not line.startswith(("#", "kept ")) for line in scenario.read_text().splitlines()) <= 50
    return scenario


def test_a_file_stays_unreadable(sim):
    assert "fail file" in shrink_stall(sim, "stays", 250).read_text()


def test_a_long_read_blocks_the_leader(sim):
    scenario = shrink_stall(sim, "checksums", 140)
    assert "set byte-time" in scenario.read_text()
    assert "a long pread() blocks the node" in sim.still_fails(f"{scenario} --trace").text


def test_an_installation_is_slow(sim):
    assert "set install-time" in shrink_stall(sim, "impatient", 42).read_text()
