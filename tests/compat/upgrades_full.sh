#!/bin/sh
# upgrades_full.sh RAFTSIM - upgrades.sh with 1,000 seeds in each campaign.
# suite: full
exec "$(dirname "$0")/upgrades.sh" "$1" 1000
