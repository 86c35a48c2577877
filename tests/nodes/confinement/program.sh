#!/bin/sh
# program.sh - runs the command $BEFORE, and then the Python template, whose `stop` runs $AT_STOP. The last line keeps the shell from
# replacing itself, so the node is a child.
sh -c "${BEFORE:-}"
PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$ROOT/sdk/python "$PYTHON" stops.py
exit
