#!/bin/sh
# terminal.sh RAFTSIM - colours and progress appear on a terminal, and --quiet prints only failures.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require script
printf 'mode manual\ntimeout n1\nsettle\nexpect leader n1\n' >good.scn
printf 'mode manual\ntimeout n1\nsettle\nexpect leader n2\n' >bad.scn
escape=$(printf '\033')

exits 0 run --seeds 1..20 --quiet
is_empty out
is_empty err
exits 1 replay bad.scn good.scn --quiet
! grep -E '^pass|^all|failed$' out || fail "--quiet prints more than the failure"

export raftsim
# shellcheck disable=SC2016 # The shell that script starts expands it.
on_terminal='exec "$raftsim"'
command_exits 0 script -qec "$on_terminal replay good.scn" /dev/null
has out "${escape}[32mpass"
command_exits 0 env NO_COLOR=1 script -qec "$on_terminal replay good.scn" /dev/null
lacks out "$escape"

start script -qec "echo \$\$ >campaign; $on_terminal run --seeds 1..100000000" /dev/null
wait_for grep -qE ' of 100000000 seeds, [0-9]+/s, .* left' background.out
kill -INT "$(cat campaign)"
ends_with 130

build_node slow
start script -qec "echo \$\$ >campaign; $on_terminal check-node ./slow.so" /dev/null
wait_for grep -qE 'tests done: [0-9]+' background.out
kill -INT "$(cat campaign)"
ends_with 130
finish
