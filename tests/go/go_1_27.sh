#!/bin/sh
# go_1_27.sh RAFTSIM - nodes with goroutines, `raftsim lab` and the hashicorp adapter work with the newest supported Go.
# suite: full
# shellcheck source=sdk/go/tests/version_lib.sh
. "$(dirname "$0")/../../sdk/go/tests/version_lib.sh"
is_supported go1.27.5
finish
