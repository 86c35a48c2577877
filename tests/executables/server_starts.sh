#!/bin/sh
# server_starts.sh RAFTSIM - an executable can use sparse files, files in memory, FIFOs, timers and any build of a mutex.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
program starting "$programs/starting.c" -lrt
set -- --node test.server

for name in fifo calibrate interval timers count interrupt; do
    ONCE=1 ./starting $name >/dev/null || fail "the case $name fails on Linux"
    describe "./starting $name" && simulate wait.scn && has simulated 'it has worked'
done
describe './starting delete' && simulate wait.scn && has simulated 'it has worked'

# crash_once STATEMENT [MODEL] - simulates that crash, and keeps what the second start prints.
crash_once() {
    printf '%s\n' 'cluster 1' "set kernel-model ${2:-linux}" 'set range-syncs on' 'run 1s' "$1" 'restart n1' 'run 1s' >crash.scn
    simulate crash.scn
    sed '1,/it has worked/d' simulated >second
}

describe './starting sparse'
crash_once 'crash n1 keep 99' && has second 'synced 1, unsynced 1, hole 0'
crash_once 'crash n1' && has second 'synced 1, unsynced 0, hole 0'
expect 0 'table bytes 5368709120..5368713216' replay crash.scn "$@" --trace
exits 0 replay crash.scn "$@" --dump dump
equal "$(stat -c %s dump/n1/log) $(od -An -tu1 -j $((39 << 30)) -N1 dump/n1/log | tr -d ' ')" "$((40 << 30)) 2" 'the size and the byte of the dumped file'
[ "$(du -sm dump | cut -f1)" -lt 100 ] || fail 'the dump fills the holes'
describe './starting remap' && simulate wait.scn && has simulated 'it has worked'

for directory in /dev/shm /run/server; do
    describe "./starting memory $directory"
    [ $directory = /dev/shm ] || describe "./starting memory $directory" '[files]' '/run/server.conf = wait.scn'
    crash_once 'crash n1 keep 99' && has second 'the size is 3' && has second 'it is another file system'
    crash_once 'crash n1' && has second 'the size is -1'
    expect 0 'the files in memory' replay crash.scn "$@" --trace
done
crash_once 'crash n1' legacy && has second 'the size is 3'
describe './starting memory /dev/shm' 'requires = no-power-loss' && crash_once 'crash n1' && has second 'the size is 3'
for directory in run /tmp; do
    describe "./starting memory $directory" && crash_once 'crash n1' && has second 'the size is 3'
done

describe './starting huge' && expect 1 'limit of 64 GiB in one file' replay wait.scn "$@"
describe './starting all-timers' && expect 1 'limit of 256 timers' replay wait.scn "$@"

# No wall clock jumps before the first write has succeeded. Each node still starts with its own offset.
printf '%s\n' 'cluster 1' 'set wall-jump 20s' 'run 3s' >jumps.scn
describe './probe wait' && exits 0 replay jumps.scn "$@" --trace
equal "$(grep -c 'clock n1 wall' out)" 1 'the changes of the wall clock in the setup'
describe './probe wait' 'allows = early-faults' && exits 0 replay jumps.scn "$@" --trace
[ "$(grep -c 'clock n1 wall' out)" -gt 1 ] || fail 'the wall clock does not jump without a setup'

# These are the first instructions of glibc 2.36 and 2.43, of musl, and of builds for debugging and with CET.
describe './locking locks'
while read -r linking prologue; do
    program locking -O2 "$linking" "-DPROLOGUE=\"$prologue\"" "$programs/starting.c" -lrt
    simulate wait.scn && has simulated 'it has worked'
done <<'END'
-pie mov 16(%rdi), %eax; mov %eax, %edx; ret
-pie mov 16(%rdi), %edx; nop; mov %edx, %eax; ret
-pie testb $15, (%rdi); jz 1f; ud2; ud2; ud2; 1: xor %eax, %eax; ret
-no-pie push %rbp; mov %rsp, %rbp; sub $400, %rsp; xor %eax, %eax; leave; ret
-no-pie endbr64; mov %fs:40, %rax; xor %eax, %eax; ret
END
program locking -O2 '-DPROLOGUE="call 1f; 1: pop %rax; xor %eax, %eax; ret"' "$programs/starting.c" -lrt
expect 3 'raftsim cannot count the calls of this build of pthread_mutex_lock' replay wait.scn "$@"
program locking -O2 -static "$programs/starting.c" -lrt
simulate wait.scn && has simulated 'it has worked'
equal "$(cat err)" '' 'the warnings for a program with symbols'
strip locking && describe './locking calibrate' && expect 0 './locking has no symbols' replay wait.scn "$@"
finish
