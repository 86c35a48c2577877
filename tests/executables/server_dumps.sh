#!/bin/sh
# server_dumps.sh RAFTSIM - replay --dump saves the files of each node, and a core file that gdb can read.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 gdb

program store -g "$programs/store.c"
printf '%s\n' 'server = ./store' 'client = ./store client' 'election-timeout = 1s' >store.server
printf '%s\n' 'cluster 2' 'run 10ms' 'put n1 k7 v1' 'run 100ms' 'crash n2' >put.scn
exits 0 replay put.scn --node store.server --dump 'a dump'
has 'a dump/n1/journal' k7
equal "$(cd 'a dump' && echo * n2/j*)" 'n1 n1.core n2 n2/journal' 'the files of the dump'
command_exits 0 gdb --batch --nx -ex 'print state.entries[0].key' -ex 'thread apply all backtrace' store 'a dump/n1.core'
prints '"k7' 'in serve (listener=' 'in write_checkpoints'
rejects 'File exists' replay put.scn --node store.server --dump 'a dump'
rejects 'has no files' replay wait.scn --dump other
rejects 'a single file' replay put.scn wait.scn --node store.server --dump other

# The debugger begins in the thread that has died.
echo 'import os, _thread, time; os.makedirs("a/b"); open("a/b/c", "w").write("deep"); _thread.start_new(os.abort, ()); time.sleep(9)' >die.py
describe '/usr/bin/python3 -S /project/die.py'
exits 1 replay wait.scn --node test.server --dump dead
has dead/n1/a/b/c deep
command_exits 0 gdb --batch --nx -ex backtrace /usr/bin/python3 dead/n1.core
prints 'abort ('

exits 0 replay wait.scn --node hosted:raft --dump library
[ -n "$(ls library/n1)" ] || fail 'a library has no files'
finish
