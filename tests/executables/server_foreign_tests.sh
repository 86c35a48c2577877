#!/bin/sh
# server_foreign_tests.sh RAFTSIM - the installed tests of CPython and Go pass as executables, except for the classes of differences.txt.
# suite: full
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 go
/usr/bin/python3 -c 'import test.test_epoll' 2>/dev/null || skip "this test needs the tests of CPython"

for module in epoll fcntl mmap os poll posix select signal socket threading time; do set -- "$@" "python:test_$module"; done
for module in events sendfile server sock_lowlevel streams unix_events; do set -- "$@" "python:test_asyncio.test_$module"; done
shift
python3 "$root/tests/executables/foreign_tests.py" "$raftsim" "$@" go:net go:os go:os/signal go:time || fail 'a difference is not accepted'
finish
