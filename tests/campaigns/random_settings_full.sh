#!/bin/sh
# random_settings_full.sh RAFTSIM - random_settings.sh with 200 combinations.
# suite: full
exec "$(dirname "$0")/random_settings.sh" "$1" 200 8
