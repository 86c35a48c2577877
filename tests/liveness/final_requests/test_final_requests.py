"""Each kind of request is refused, ignored or voided by unwilling.patch."""

from pathlib import Path

import pytest

from support import nodes
from support.simulator import Simulator

MANNERS = ["refuse", "ignore", "void"]
# The lowest level that requires each request, and the findings for it. At level 0, nothing shows the result of a transfer.
REQUESTS = {
    "write": (0, "progress/*"),
    "read": (0, "progress/*"),
    "session": (0, "progress/*"),
    "transfer": (1, "transfer/*"),
    "change": (2, "progress/*"),
}
# A declaration that is true of the core. The others only add faults or rules.
DECLARATIONS = ["SESSIONS", "ORDERED_LINKS", "FRESH_IDS", "TWO_VOTERS", "EQUAL_OPTIONS", "NO_POWER_LOSS", "ALWAYS_PRE_VOTE", "SETUP_PHASE",
                "FORWARDS", "RELAYS", "TASKS", "UNKNOWN_COMMIT"]


def finding_for(kind: str, manner: str) -> str:
    """host.h has no outcome that voids a read or a session."""
    return "contract/host-invalid-outcome" if manner == "void" and kind in ("read", "session") else REQUESTS[kind][1]


@pytest.fixture(scope="module")
def node(tmp_path_factory: pytest.TempPathFactory) -> str:
    library = tmp_path_factory.mktemp("node") / "unwilling.so"
    nodes.build(Path(__file__).with_name("unwilling.patch"), library, [])
    return f"--node {library} --profile crashy --nodes 3 --steps 400"


@pytest.mark.parametrize("manner", MANNERS)
@pytest.mark.parametrize("kind, level", [(kind, level) for kind, (lowest, _) in REQUESTS.items() for level in range(lowest, 4)])
def test_each_level_fails(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str, kind: str, level: int, manner: str) -> None:
    monkeypatch.setenv("UNWILLING", f"{manner} {kind} {'SESSIONS' if kind == 'session' else ''}")
    sim.search(f"{node} --level {level}", finding_for(kind, manner), 20)


@pytest.mark.parametrize("declaration", DECLARATIONS)
def test_no_declaration_excuses_a_node(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str, declaration: str) -> None:
    monkeypatch.setenv("UNWILLING", declaration)
    sim.run(f"run {node} --seeds 1..10")
    for kind in ("write", "read"):
        for manner in MANNERS:
            monkeypatch.setenv("UNWILLING", f"{manner} {kind} {declaration}")
            sim.search(node, finding_for(kind, manner), 5)


@pytest.mark.full
@pytest.mark.parametrize("declaration", DECLARATIONS)
@pytest.mark.parametrize("kind", ["session", "transfer", "change"])
def test_none_excuses_other_requests(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str, kind: str, declaration: str) -> None:
    for manner in MANNERS:
        monkeypatch.setenv("UNWILLING", f"{manner} {kind} {declaration} {'SESSIONS' if kind == 'session' else ''}")
        sim.search(node, finding_for(kind, manner), 20)


@pytest.mark.parametrize("kind", ["write", "read"])
def test_no_seed_passes_without_a_success(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str, kind: str) -> None:
    """This profile also has seeds whose clients are idle or absent."""
    monkeypatch.setenv("UNWILLING", f"always refuse {kind}")
    assert len(sim.json(f"run {node} --profile swarm --seeds 1..40 --keep-going --no-shrink", 3).findings) == 40


def test_a_scenario_needs_the_setting(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str) -> None:
    monkeypatch.setenv("UNWILLING", "refuse read")
    scenario = sim.shrink(node, "progress/not-converged/clients@requests-refused", 5)
    assert "client 0 has had no read served" in sim.run(f"replay {scenario} --expect pass", 3).text
    lines = [line for line in scenario.read_text().splitlines(True)
             if not line.startswith(("set final-requests on", "kept ", "expect no violation"))]
    scenario.write_text("".join(lines))
    sim.run(f"replay {scenario}")


@pytest.mark.parametrize("setting", ["client=0", "final-requests=off"])
def test_the_summary_names_their_absence(sim: Simulator, monkeypatch: pytest.MonkeyPatch, node: str, setting: str) -> None:
    note = "a run passes without a final write and read"
    assert note not in sim.run(f"run {node} --seeds 1..5").out
    monkeypatch.setenv("UNWILLING", "always refuse read")
    assert note in sim.run(f"run {node} --seeds 1..5 --set {setting}").out


def test_the_summary_and_the_page_count_the_successes(sim: Simulator) -> None:
    counts = sim.json("run --seeds 1..50").summary["sometimes"]
    line = (f"achieved: {counts['command acknowledged']} writes, {counts['read served']} reads, {counts['election won']} elections, "
            f"{counts['crash']} crashes, {counts['snapshot installed']} installed snapshots")
    Path("results").mkdir()
    assert line in sim.run("run --seeds 1..50 --out results").out.splitlines()
    sim.run("report results -o site")
    page = Path("site/index.html").read_text()
    assert line in page and f" {counts['packet lost']}\n" in page
    assert "achieved: 0 writes," in sim.run("run --seeds 1..5 --set client=0").out


def test_the_summary_names_quorums_of_all_nodes(sim: Simulator) -> None:
    note = "no run requires progress while a node is down"
    assert note in sim.run(f"run --seeds 1..5 --node {sim.build('needs_all_nodes', cflags='-DDECLARES_QUORUMS')}").out
    assert note not in sim.run("run --seeds 1..5").out
