#!/bin/sh
# storage_engines_full.sh RAFTSIM - the long campaigns of storage_engines.sh.
# suite: full
exec "$(dirname "$0")/storage_engines.sh" "$1" --full
