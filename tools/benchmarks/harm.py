#!/usr/bin/env python3
"""Measures for how many nodes a default campaign shows the harm of an early warning.

It prints a row for each node whose first finding is one: its signature, the verdict, the harm, the runs of the search,
the statements of the scenario, and the CPU seconds of the whole command.
"""
import argparse
import json
import os
import subprocess
import tempfile
from typing import Any

HEAD = ("#", "title", "reference", "kept", "cluster", "node", "mode", "set", "spare", "seed", "expect")


def first_finding(raftsim: str, node: str, options: list[str]) -> dict[str, Any]:
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run([raftsim, "run", "--node", node, "--seeds", "1..3000", "-j", "1", "--format", "json", "--out", out, *options],
                              capture_output=True, text=True, check=False)
    records = [json.loads(line) for line in done.stdout.splitlines()]
    return next((record for record in records if record["type"] == "finding"), {})


def count_statements(scenario: str) -> int:
    return sum(line != "" and not line.startswith(HEAD) for line in scenario.splitlines())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("raftsim")
    parser.add_argument("nodes", nargs="+", help="for example hosted:C01")
    parser.add_argument("--no-shrink", action="store_true")
    arguments = parser.parse_args()
    for node in arguments.nodes:
        before = sum(os.times()[2:4])
        finding = first_finding(arguments.raftsim, node, ["--no-shrink"] * arguments.no_shrink)
        if "harm" in finding:
            print(node, finding["signature"], finding["kind"], finding["harm_signature"] or "-", finding["searched_runs"],
                  count_statements(finding["scenario_text"] or ""), f"{sum(os.times()[2:4]) - before:.1f}", sep="\t", flush=True)


if __name__ == "__main__":
    main()
