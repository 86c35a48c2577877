"""Serves the Python template. A candidate runs the shell command $AT_ELECTION and the Python code $STATEMENT. With $LATER_FAILS, the
winner of an election raises an exception."""

import os
import runpy

import raftsim


class Node(runpy.run_path(os.environ["ROOT"] + "/sdk/python/template/node.py")["Raft"]):
    def start_election(self):
        if "AT_ELECTION" in os.environ:
            os.system(os.environ["AT_ELECTION"])
        exec(os.environ.get("STATEMENT", ""))
        super().start_election()

    def replicate(self, command):
        assert "LATER_FAILS" not in os.environ
        super().replicate(command)


raftsim.serve(Node)
