#!/bin/sh
# program.sh - runs the command $BEFORE, which must succeed, and then hooks.py. The last line keeps the shell from replacing itself, so
# the node is a child.
sh -c "${BEFORE:-}" || exit
LEADER=$$ PYTHONPATH=$ROOT/sdk/python "$PYTHON" hooks.py
exit
