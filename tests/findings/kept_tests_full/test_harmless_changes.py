"""Each node is a patch of the C template, so the template is its fix."""

import pytest
from support import ROOT, nodes
from support.header import Header

# The patch, the signature, the mean number of seeds for it, and the options of the campaign. The first five are stalls.
BUGS = [
    ("checks/wrong_nodes/keeps_match", "progress/*", 200, ""),
    ("checks/wrong_nodes/never_applies", "progress/*", 2, ""),
    ("checks/wrong_nodes/never_commits_alone", "progress/*", 24, ""),
    ("checks/wrong_nodes/rejects_compacted", "progress/*", 77,
     "--nodes 3 --steps 500 --profile split --set compact-late=n1 --set compact-after=2"),
    ("liveness/snapshot_loops/loops", "progress/*", 174, ""),
    ("checks/needless_exits/exits_at_snapshot", "panic/*", 2, "--profile calm --set compact-after=8"),
    ("checks/states_without_effect/resigns", "vote-once/*", 6, ""),
    ("checks/warm_up_probes/early_reply", "commit-quorum/* or promise-durable/*", 20, ""),
    ("checks/wrong_nodes/followers_reply", "contract/*", 2, ""),
    ("checks/wrong_nodes/last_append", "state-machine-safety/*", 50, "--level 1"),
    ("checks/wrong_nodes/rolls_back", "state-machine-safety/*", 39, ""),
    ("checks/wrong_nodes/skips", "acknowledged/*", 10, "--level 0"),
    ("checks/wrong_nodes/truncates", "log-retention/*", 10, ""),
    ("faults/adversary/snapshot_commits_tail", "state-machine-safety/*", 50, ""),
    ("faults/adversary/split_vote_write", "leader-completeness/* or vote-once/* or election-safety/*", 500, ""),
    ("faults/episodes/late_reply", "commit-quorum/*", 44, "--nodes 5"),
    ("faults/episodes/long_tail", "aborted/*", 29, ""),
    ("findings/cited_causes/truncating", "monotonic/*", 5, "--nodes 3 --check monotonic"),
    ("findings/vote_citations/half", "promise-durable/* or election-safety/*", 5, "--nodes 4"),
    ("findings/vote_citations/resets_vote", "promise-durable/*", 2, "--nodes 3"),
]

# Each replaces a text of the source.
CHANGES = {
    "unchanged": ("", ""),
    "other-random-numbers": ("    recover(n);", "    recover(n); for (int i = 0; i < 5; i++) raftsim_election_timeout(&n->sim);"),
    "reverse-order-of-peers": ("peer = 1; peer <= n->sim.config.node_count; peer++", "peer = n->sim.config.node_count; peer > 0; peer--"),
    "faster-heartbeats": ("? n->sim.config.heartbeat_us :", "? n->sim.config.heartbeat_us * 4 / 5 :"),
}


def build(sim, source, name, flags=""):
    (sim.work / f"{name}.c").write_text(source)
    (sim.work / f"{name}.case").write_text(f"A changed node.\n\nbase: {name}.c\nverdict: This test has it.\n")
    nodes.build(sim.work / f"{name}.case", sim.work / f"{name}.so", flags.split())
    return f"./{name}.so"


def outcome(sim, test, node):
    return sim.json(f"replay {test} --node {node}", None).records("scenario")[0]["outcome"]


def test_kept_findings_survive_harmless_changes(sim):
    missed = {change: [] for change in CHANGES}
    fixed = []
    for path, signature, mean, options in BUGS:
        name = path.rpartition("/")[2]
        nodes.build(ROOT / f"tests/{path}.patch", sim.work / f"{name}.so", [])
        flags = Header(ROOT / f"tests/{path}.patch").fields.get("cflags", "")
        source = (sim.work / f"{name}.so.src/node.c").read_text()
        sim.run(f"keep {sim.shrink(f'--node ./{name}.so -j 1 {options}', signature, mean)} -o {name}.scn")
        for change, (old, new) in CHANGES.items():
            assert old in source
            changed = build(sim, source.replace(old, new), f"{name}-{change}", flags)
            if outcome(sim, f"{name}.scn", changed) not in ("violation", "aborted"):
                missed[change].append(name)
        fixed.append(outcome(sim, f"{name}.scn", "./template.so"))
    print("missed:", missed, "after the fix:", fixed)
    assert not missed["unchanged"] and all(len(names) <= 1 for names in missed.values())
    assert set(fixed) == {"held"}


@pytest.mark.parametrize("change", CHANGES)
def test_the_change_is_harmless(sim, change):
    sim.run(f"run --seeds 1..100 --node {build(sim, nodes.TEMPLATE.read_text().replace(*CHANGES[change]), change)}")
