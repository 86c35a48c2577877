"""Serves the Python template, whose nodes run the shell command $AT_STOP when they stop."""

import os
import runpy

import raftsim

template = runpy.run_path(os.environ["ROOT"] + "/sdk/python/template/node.py")["Raft"]
if "AT_STOP" in os.environ:
    template.stop = lambda node: os.system(os.environ["AT_STOP"])
raftsim.serve(template)
