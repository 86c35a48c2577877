#!/bin/sh
# server_protected_code.sh RAFTSIM - a stall sets no breakpoint in code that the server has made read-only again.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
program protecting "$programs/protecting.c" -fPIE -pie
describe ./protecting
printf '%s\n' 'cluster 1' 'set kernel-model linux' 'run 100ms' 'stall n1 7ms' 'run 1s' >stall.scn
simulate stall.scn && has simulated protected
finish
