#!/bin/sh
# event_loops_full.sh RAFTSIM - the long campaigns of event_loops.sh.
# suite: full
exec "$(dirname "$0")/event_loops.sh" "$1" 60
