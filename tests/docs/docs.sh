#!/bin/sh
# docs.sh RAFTSIM [--rewrite] [PAGE...] - the commands in the README, the tutorial and the guide to scenarios, or in the named
# pages, exit and print as the page shows. tests/docs/commands.py describes the format.
#
# --rewrite updates the shown output, by default in all pages but the groups "templates" and "adapters", which need more tools.
# Pages are relative to the caller's directory, so this script does not source lib.sh.
# suite: all
exec python3 -B "$(dirname "$0")/commands.py" "$@"
