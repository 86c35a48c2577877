"""Runs the Python template while the real file $FILE is open for writing."""

import os
import runpy

with open(os.environ["FILE"], "a"):
    runpy.run_path(os.environ["ROOT"] + "/sdk/python/template/node.py", run_name="__main__")
