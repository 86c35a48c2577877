#!/bin/sh
# go_1_25.sh RAFTSIM - nodes with goroutines, `raftsim lab` and the hashicorp adapter work with the oldest supported Go.
# suite: full
# shellcheck source=sdk/go/tests/version_lib.sh
. "$(dirname "$0")/../../sdk/go/tests/version_lib.sh"
is_supported go1.25.14
go version -m build/lab/solution.so >settings
has settings asynctimerchan=1
finish
