#!/bin/sh
# program.sh - starts opens_file.py with a log file. The last line keeps the shell from replacing itself, so the node is a child.
PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$ROOT/sdk/python "$PYTHON" opens_file.py 2>>program.log
exit
