#!/bin/sh
# program.sh - starts faulty.py.
PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$ROOT/sdk/python exec "$PYTHON" faulty.py
