"""Runs the Python template, whose method $FAULTY raises an exception."""

import os
import runpy

import raftsim


def fail(*arguments: object) -> None:
    raise ValueError("a mistake")


template = runpy.run_path(os.environ["ROOT"] + "/sdk/python/template/node.py")
node_class = template["Raft"]
setattr(node_class, os.environ["FAULTY"], fail)
raftsim.serve(node_class)
