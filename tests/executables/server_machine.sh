#!/bin/sh
# server_machine.sh RAFTSIM - an executable finds the files, memory and threads of Linux, and learns what raftsim has withheld.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
program machine "$programs/machine.c"
set -- --node test.server

for name in files system watch reservation compiler futex poll locks; do
    (mkdir $name && cd $name && ONCE=1 ../machine $name >/dev/null) || fail "the case $name fails on Linux"
    describe "./machine $name" && simulate wait.scn && has simulated 'it has worked'
done
mv simulated first && simulate wait.scn
cmp first simulated || fail 'the number of laps varies'

# These numbers repeat even if the processor cannot hide its own generator.
require c++
command_exits 0 c++ -c "$programs/random_device.cpp"
for linking in -pie -static-libstdc++; do
    command_exits 0 c++ $linking random_device.o -o random_device
    describe ./random_device && simulate wait.scn && mv simulated first && simulate wait.scn
    equal "$(sort -u first simulated | wc -l)" 2 "the different numbers in two runs with $linking"
done

# A file's time is lost or kept with its last write.
describe './machine twice'
while IFS='|' read -r crash expected; do
    printf '%s\n' 'cluster 1' 'set election-timeout 1s..2s' 'run 4s' "$crash" 'run 6500ms' 'restart n1' 'run 1s' >twice.scn
    simulate twice.scn && has simulated "$expected, mode 100600"
done <<'END'
crash n1 keep 99|size 2, age 7
crash n1|size 1, age 10
END

printf '%s\n' 'cluster 1' 'run 1s' 'crash n1' 'restart n1' 'run 1s' >restart.scn
describe './machine reservation' && simulate restart.scn && has simulated 'the store holds 8'

describe './machine create /data/version-2' '[templates]' '/data/myid = wait.scn' && simulate wait.scn && has simulated 'it has worked'

program strict "$programs/strict_seccomp.c"
command_exits 0 ./strict "$raftsim" replay wait.scn "$@"

# A program's directory is visible, unless it is the home directory.
mkdir -p home/bin other && cp machine home && cp machine home/bin && cp machine other && touch home/secret other/library
mkdir project && cp probe wait.scn project
while read -r code path name; do
    (cd project && describe "$work/$path read /program/$name")
    command_exits "$code" env HOME="$work/home" "$raftsim" replay wait.scn --node project/test.server
done <<'END'
0 other/machine library
0 home/machine machine
1 home/machine secret
1 home/bin/machine secret
END

withheld='raftsim has withheld IPv6, symlink(), the start of another program, /sys/class/net'
describe './machine lack abort' 'absent-calls = fork' && expect 1 "earlier, $withheld" replay wait.scn "$@" -v
equal "$(grep -c 'SIGABRT.*SIGABRT' out)" 0 'the lines that repeat the message'
describe './machine lack' 'absent-calls = fork' 'allows = early-faults'
expect 3 "$withheld" run "$@" --nodes 1 --seed 1 --steps 10 --set creation-crash=on --set stall-limit=2 --no-shrink
describe './machine lack' && expect 3 'a program cannot start another one' replay wait.scn "$@"
prints 'raftsim has withheld /sys/class/net'
describe './machine helper' 'absent-calls = fork'
expect 3 'memfd_create(), fallocate(), ioctl(), recvmmsg(), io_uring_setup(), the start of another program' run "$@" --nodes 1 --seed 1 --no-shrink
prints 'the events of inotify'
describe './machine beyond' && simulate wait.scn && has simulated 'it has worked'
describe './machine fixed' && expect 3 'sanitizers are not supported' replay wait.scn "$@"
describe './machine code 2f1100000000' && command_exits 0 prlimit --stack="$(prlimit --stack --noheadings --output HARD | tr -d ' ')" "$raftsim" replay wait.scn "$@"
# In the legacy layout of Linux, the runtime needs some of these addresses.
for hint in 291100000000 '2f1100000000 is-taken'; do
    describe "./machine code $hint" && command_exits 0 setarch --addr-compat-layout "$raftsim" replay wait.scn "$@"
done
describe './machine slow' && command_exits 3 timeout 50 "$raftsim" run "$@" --nodes 1 --seed 1 --hang-after 1s
prints 'longer than --hang-after in one step, in compute_slowly'

# A thread is delayed between access() and open(), while another one removes the file.
# count_races SETTING POINT...
count_races() {
    calls=$1 count=0
    shift
    for point; do
        for times in '100ms 2ms' '105ms 2ms' '100ms 7ms' '105ms 7ms'; do
            printf '%s\n' 'cluster 1' 'set election-timeout 1s..2s' "set stall-calls $calls" "run ${times% *}" "stall n1 ${times#* } $point" 'run 50ms' >race.scn
            "$raftsim" replay race.scn --node test.server | grep -q SIGABRT && count=$((count + 1))
        done
    done
}
describe './machine race'
count_races all 'nth 1' 'nth 2' 'nth 3'
[ $count -gt 0 ] || fail 'no stall at a call provokes the race'
count_races writes 'nth 1' 'nth 2' 'nth 3'
equal $count 0 'the races with stalls only at writes'
describe './machine twice'
printf '%s\n' 'cluster 1' 'stall n1 7ms in "newfstatat"' 'run 1s' >named.scn
expect 0 'us in newfstatat' replay named.scn "$@" --trace

describe './machine lines' && simulate wait.scn && has simulated 'the further lines of this step are left out'
finish
