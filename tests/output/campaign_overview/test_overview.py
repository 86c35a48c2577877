"""The text and the page are compared with the JSON of the same campaign."""

import html
import json
import re
from collections import Counter
from urllib.parse import unquote

import pytest

CAMPAIGN = "run --node hosted:P01 --nodes 3 --steps 100 --seeds 1..30 --keep-going -j 1"  # Most seeds fail.
NAMED = f"{CAMPAIGN} --check all,promise-durable"  # No search follows its warnings.


def name_of(finding):
    return "@".join(filter(None, (finding["signature"], finding.get("variant"))))


def with_listed_warnings(result):
    return result.findings + [finding["found_after"] for finding in result.findings if finding.get("found_after", {}).get("listed")]


def signatures(result):
    return Counter(map(name_of, with_listed_warnings(result)))


def page(sim, directory="raftsim-out"):
    sim.run(f"report {directory}")
    return (sim.work / directory / "index.html").read_text()


def rows(text, status):
    found = re.findall(rf'(?s)data-status="{status}".*?<b>(\w+)</b>.*?<h3>(.*?)</h3>', text)
    return {name: 1 if count == "search" else int(count) for count, name in found}


def reports(path):
    return [(path.parent / unquote(link)).resolve(strict=True) for link in re.findall('href="(.*?)">Open', path.read_text())]


@pytest.mark.parametrize("option", ["", "--quiet"])
def test_the_text_has_each_signature_once_and_junit_every_seed(sim, option):
    counts = signatures(sim.json(f"{NAMED} --no-shrink", 1))
    out = sim.run(f"{NAMED} --no-shrink --junit all.xml {option}", 1).out
    assert out.count("  explain: ") == len(counts) < counts.total()
    assert {name: int(count) for count, name in re.findall(r"(?m)^ +(\d+) +\d+  \w+ +(\S+)$", out)} == counts
    assert (sim.work / "all.xml").read_text().count("<failure ") == counts.total()


def verdicts(sim, out):
    """Returns the verdict of each signature, which must be the same in the closing table and on the page."""
    table = {name: verdict for verdict, name in re.findall(r"(?m)^ +(?:\d+|search) +\d+  (\w+) +(\S+)$", out)}
    assert {name: verdict for verdict, name in re.findall(r'(?s)<div class="count">.*?<p>(.*?)</p>.*?<h3>(.*?)</h3>', page(sim))} == table
    return table


def test_each_row_has_the_verdict_of_its_finding(sim):
    kinds = {name_of(finding): finding["kind"] for finding in with_listed_warnings(sim.json(f"{CAMPAIGN} --no-shrink", 1))}
    assert set(kinds.values()) == {"suspect", "violation"}
    assert verdicts(sim, sim.run(f"{CAMPAIGN} --no-shrink", 1).out) == kinds


@pytest.mark.parametrize("kinds, worst", [(["suspect"], "suspect"), (["suspect", "stalled"], "stalled"),
                                          (["suspect", "violation", "stalled"], "violation")])
def test_a_merged_row_has_the_worst_verdict_of_its_findings(sim, kinds, worst):
    finding = sim.search("--node hosted:P01 --nodes 3 --steps 100", "promise-durable/*", 2)
    lines = (json.dumps(finding | {"kind": kind, "seed": seed}) + "\n" for seed, kind in enumerate(kinds, 1))
    (sim.work / "shard.json").write_text("".join(lines))
    assert list(verdicts(sim, sim.run("merge shard.json", None).out).values()) == [worst]


def test_the_page_leads_to_each_report_after_a_move(sim):
    result = sim.json(CAMPAIGN, 1)
    sim.shell(f"{result.finding['again']} --no-shrink", 1)  # This must not replace the campaign.
    (sim.work / "raftsim-out").rename(sim.work / "moved")
    assert rows(page(sim, "moved"), "failed") == signatures(result)
    sim.run("report moved -o site")
    for name in ("moved", "site"):
        assert [path.parent.name for path in reports(sim.work / name / "index.html")] == [name] * len(signatures(result))


def test_the_page_says_why_a_row_has_no_link(sim):
    counts = signatures(sim.json(f"{CAMPAIGN} --no-shrink", 1))
    assert page(sim).count("There is no report, because the run was not shrunk.") == len(counts)
    path = sim.work / "raftsim-out/campaign.summary"
    record = json.loads(path.read_text())
    record["signatures"][0]["report"] = "deleted.html"
    path.write_text(json.dumps(record))
    assert "The report deleted.html is missing." in page(sim)


def test_the_page_and_the_report_have_the_cause_of_the_terminal(sim):
    cause = re.search("(?m)^  (.*cause: .*)", sim.run("run --node hosted:R01 --nodes 3 --check leader-completeness -j 1", 1).out)[1]
    assert cause in html.unescape(page(sim))
    assert cause in html.unescape(reports(sim.work / "raftsim-out/index.html")[0].read_text())


def test_a_passing_campaign_replaces_a_failed_one(sim):
    sim.run(f"{CAMPAIGN} --no-shrink", 1)
    recovery = sim.json("run --seeds 1..30 --steps 100").summary["recovery"]
    text = page(sim)
    assert "<h1>30 passed, 0 failed" in text and not rows(text, "failed")
    bars = re.findall(r'"row">(\S+) to (\S+?)<td>(\d+)', text)
    assert sum(int(runs) for _, _, runs in bars) == recovery["runs"]
    for low, high, runs in bars:
        assert int(runs) == sum(count for time, count in recovery["distribution"] if float(low) <= time < float(high))


def test_known_and_old_findings_are_not_shown_as_failures(sim):
    counts = signatures(sim.json(f"{NAMED} --no-shrink", 1))
    (sim.work / "known.txt").write_text("".join(f"{name} | <script>\n" for name in counts))
    assert not sim.json(f"{CAMPAIGN} --known known.txt", None).findings  # It is inconclusive if hardly a seed passes.
    text = page(sim)
    assert sum(rows(text, "known").values()) == counts.total() and not rows(text, "failed")
    assert "&#60;script&#62;" in text and text.count("<script>") == 1
    sim.run(f"{CAMPAIGN} --base hosted:P01", None)  # The job is inconclusive if no seed passes.
    text = page(sim)
    assert counts.keys() <= rows(text, "old").keys() and not rows(text, "failed")


def test_a_damaged_record_is_refused_or_shown_in_part(sim):
    sim.run(f"{CAMPAIGN} --no-shrink", 1)
    path = sim.work / "raftsim-out/campaign.summary"
    whole = path.read_text()
    for text in ("", "[]", whole[:len(whole) // 2]):
        path.write_text(text)
        assert "truncated or malformed" in sim.run("report raftsim-out", 2).err
    for value in (None, -1, "x", [[], 1, {}], {"distribution": [[]]}):
        path.write_text(json.dumps(dict.fromkeys(json.loads(whole), value)))
        page(sim)


def test_many_unmatched_entries_are_only_counted(sim):
    (sim.work / "known.txt").write_text("".join(f"panic/panicked/error-{name} | rare\n" for name in "abcdef"))
    assert "no finding matched 6 lines" in sim.run("run --seeds 1..2 --known known.txt").out
    assert "no finding matched line 1, 2, 3, 4, 5, 6 of" in sim.run("run --seeds 1..2 --known known.txt -v").out


def test_the_page_has_the_faults_and_needs_no_option_for_its_details(sim):
    sim.shell("mkdir raftsim-out")
    counts = sim.json("run --node hosted:raft --level 1 --seeds 1..10").summary["sometimes"]
    text = page(sim)
    assert f"<dt>crashes</dt><dd>{counts['crash']}</dd>" in text
    assert "(logs are hidden)" in text and "checks that are off" in text and "see -v" not in text
