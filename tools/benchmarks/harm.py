#!/usr/bin/env python3
"""Measures how often the search after an early warning finds a failure that lists that warning.

It prints a row for each signature of a warning: the node, the signature, the word and the signature of what the search has found,
whether that finding lists the warning, the runs of the search, the statements of the scenario, and the CPU seconds of the whole command.
"""
import argparse
import json
import os
import subprocess
import tempfile
from typing import Any

HEAD = ("#", "title", "reference", "kept", "cluster", "node", "mode", "set", "spare", "seed", "expect")


def findings(raftsim: str, node: str, options: list[str]) -> list[dict[str, Any]]:
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run([raftsim, "run", "--node", node, "-j", "1", "--format", "json", "--out", out, *options],
                              capture_output=True, text=True, check=False)
    return [record for record in map(json.loads, done.stdout.splitlines()) if record["type"] == "finding"]


def searches(records: list[dict[str, Any]]) -> dict[str, dict[str, Any]]:
    """Maps each warning that was searched from to what the search has found, or else to its own record."""
    found: dict[str, dict[str, Any]] = {}
    for record in records:
        warning = record.get("found_after") or record
        name = "@".join(filter(None, (warning["signature"], warning.get("variant"))))
        if record.get("searched_runs") and (name not in found or warning is not record):
            found[name] = record
    return found


def count_statements(scenario: str) -> int:
    return sum(line != "" and not line.startswith(HEAD) for line in scenario.splitlines())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim")
    parser.add_argument("nodes", nargs="+", help="for example hosted:C01")
    parser.add_argument("--seeds", default="1..3000")
    parser.add_argument("--keep-going", action="store_true", help="search from every signature, and not only from the first")
    arguments = parser.parse_args()
    for node in arguments.nodes:
        before = sum(os.times()[2:4])
        records = findings(arguments.raftsim, node, ["--seeds", arguments.seeds] + ["--keep-going"] * arguments.keep_going)
        for name, record in searches(records).items():
            warning = record.get("found_after")
            print(node, name, record["kind"], record["signature"] if warning else "-", "listed" if warning and warning["listed"] else "-",
                  record["searched_runs"], count_statements(record["scenario_text"] or ""), f"{sum(os.times()[2:4]) - before:.1f}",
                  sep="\t", flush=True)


if __name__ == "__main__":
    main()
