import pytest

from support.header import Header

# The field in which each node returns an invalid value.
FIELDS = {
    "skips_write_number": "write",
    "vote_without_write": "write",
    "stale_write": "write",
    "write_at_start": "write",
    "save_with_gap": "save_from",
    "saves_whole_log": "save_from",
    "save_within_snapshot": "save_from",
    "packet_to_self": "packet.target",
    "packet_to_nobody": "packet.target",
    "packet_size": "packet.size",
    "packet_after_future_write": "packet.after",
    "too_many_packets": "packet_count",
    "too_many_reads": "read_count",
    "timer_not_restarted": "timer",
    "timer_not_started": "timer",
    "apply_beyond_commit": "apply_to",
    "answer_not_applied": "answer_from",
    "term_jump": "view.term",
    "invalid_vote": "view.vote",
    "log_too_long": "view.last",
    "invalid_entry_type": "entry.type",
    "vote_without_candidate": "promise.candidate",
}


@pytest.mark.parametrize("node", FIELDS)
def test_the_finding_names_the_field(sim, node):
    [campaign] = Header(sim.topic / f"{node}.patch").campaigns
    finding = sim.search(f"--node ./{node}.so {campaign.options}", campaign.patterns, campaign.seeds)
    assert finding["fields"]["field"] == FIELDS[node]


@pytest.mark.parametrize("node", [node if FIELDS[node] == "timer" else pytest.param(node, marks=pytest.mark.full) for node in FIELDS])
def test_check_node_names_the_field(sim, node):
    assert f"returned {FIELDS[node]} = " in sim.run(f"check-node ./{node}.so", 1).text
