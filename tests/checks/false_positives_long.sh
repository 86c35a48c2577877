#!/bin/sh
# false_positives_long.sh RAFTSIM - the campaigns of false_positives.sh with four times as many seeds.
# suite: full
# also: tiny
exec "$(dirname "$0")/false_positives.sh" "$1" 4
