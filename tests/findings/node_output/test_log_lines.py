"""In stall.scn, n3 of chatty.patch is stuck under the leader n1."""

import html
import re
from pathlib import Path

from support.simulator import Simulator

STALL = "stall.scn --node ./chatty.so"


def test_a_line_that_was_logged_once_outlasts_the_periodic_ones(sim: Simulator) -> None:
    lines = sim.json(f"replay {STALL}", 3).records("scenario")[0]["log_lines"]
    assert re.match(r"step \d+, n3: removed: ", lines[0])
    parts = re.findall(r"n(\d): time=\w+ part (.) is idle \(\d+ more like it\)", "\n".join(lines))
    assert len({part for _, part in parts}) == len(lines) - 1
    assert [part for node, part in parts if node == "3"] == list("defgh")


def test_a_line_stays_text_and_the_page_has_the_observation(sim: Simulator) -> None:
    out = sim.run(f"replay {STALL} --junit junit.xml", 3).out
    sim.run(f"report {STALL} -o page.html")
    [line] = re.findall(r"n3: removed: </script><b>\\x1b.* %s", out)
    assert "\033" not in out and "##[" not in out
    for text in (Path("junit.xml").read_text(), Path("page.html").read_text()):
        assert line in html.unescape(text) and "</script><b>" not in text
    assert re.findall("observed: .*", out)[0] in html.unescape(Path("page.html").read_text())
