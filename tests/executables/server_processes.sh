#!/bin/sh
# server_processes.sh RAFTSIM - a simulated process repeats exactly, gets signals, and is blamed only for its own failures.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"

printf '%s\n' 'cluster 3' 'run 1s' >three.scn
describe './probe chance'
simulate three.scn
has simulated 'the loop has ended'
equal "$(grep '^started' simulated | sort -u | wc -l)" 3 'the number of different starting times'
if grep -qw cpuid_fault /proc/cpuinfo; then has simulated 'rdrand is hidden'; fi
mkdir another-directory && cp probe test.server three.scn another-directory
(cd another-directory && simulate three.scn)
cmp simulated another-directory/simulated || fail 'another process in another directory prints other values'

if grep -qw rdrand /proc/cpuinfo; then
    describe './probe rdrand'
    expect 4 'the instructions rdrand and rdseed' run --node test.server --nodes 1 --seed 1 --set stall-limit=10 --check-determinism --no-shrink
fi

describe './probe resolve' && simulate wait.scn && has simulated 192.0.2.1
describe './probe aio' && simulate wait.scn && has simulated 'wrote 3 bytes' && has simulated 'read 2 bytes: bc'

# Idle timers keep their pace, but share their steps.
describe './probe idle' && simulate wait.scn && has simulated 'slept 2000 times'
holds 'length < 100'

# Retries without a pause reach their timeout in a bounded number of steps, even on a fast network.
printf '%s\n' 'cluster 2' 'set latency 10us..10us' 'run 300ms' >fast.scn
describe './probe retry {others:192.0.2.#}' && simulate fast.scn && has simulated 'the time is up'
holds 'length < 5000'

printf '%s\n' 'node test.server' 'cluster 1' 'run 1s' 'shutdown n1' 'run 10ms' 'expect down n1' >stop.scn
for way in epoll sleep sigwait signalfd; do
    describe "./probe stop $way" && simulate stop.scn && has simulated 'stops for signal 15'
done
describe './probe wait' && simulate stop.scn
describe './probe stop sleep 143' && simulate stop.scn
describe './probe stop sleep 3' && expect 1 'exits with status 3' replay stop.scn --node test.server
describe './probe stop sleep -1' && expect 1 'exits with SIGABRT' replay stop.scn --node test.server

# Each answer of a client is the result of its request.
for result in ok refused unknown; do
    printf '%s\n' 'cluster 1' 'run 100ms' 'put n1 k1 v1' "expect result n1 k1 $result within 100ms" >result.scn
    describe './probe wait' '[n1]' "client = ./probe answer $result" && simulate result.scn
done

# Only keep-alives find a dead peer, and they leave a live one alone.
printf '%s\n' 'cluster 2' 'run 1s' 'run 1s' >live.scn
printf '%s\n' 'cluster 2' 'run 1s' 'isolate n1' 'run 1s' >dead.scn
describe './probe echo' '[n2]' 'server = ./probe silent 192.0.2.1 1'
simulate live.scn && has simulated 'address): done' && lacks simulated 'read('
simulate dead.scn && has simulated 'Connection timed out'
describe './probe echo' '[n2]' 'server = ./probe silent 192.0.2.1 0' && simulate dead.scn && lacks simulated 'read('

describe './probe crash'
expect 1 'SIGSEGV in write_nowhere' replay wait.scn --node test.server
describe './probe fail 2'
expect 1 'panicked/status-3:-fatal-entry-is-missing' replay wait.scn --node test.server
prints 'last words'
describe "ONCE=1 ./probe words 'no key in /info' '[INFO] stopping' level=debug"
expect 2 'status 0: <no key in /info>' replay wait.scn --node test.server

# A server may need its client before any request, for example to be unsealed.
describe './probe dial 127.0.0.1' '[n1]' 'client = ./probe echo' && simulate wait.scn && has simulated '127.0.0.1: echo'
describe './probe wait' '[n1]' 'client = ./probe echo' '[n2]' 'server = ./probe dial 192.0.2.1'
simulate three.scn && has simulated '192.0.2.1: echo'
describe './probe dial 127.0.0.1' && simulate wait.scn && has simulated 'Connection refused'
describe './probe wait' 'setup = ./probe dial 127.0.0.1' && simulate wait.scn && has simulated 'Connection refused'

describe './probe alarm 0' && simulate wait.scn && has simulated '0 s were left'
describe './probe timer 0' && simulate wait.scn && has simulated ': done'
describe './probe alarm 2' && expect 1 'exits with SIGALRM' replay wait.scn --node test.server

# The hash of a finding covers the files that were read, even if the description does not name them, and no others.
hash_of_inputs() {
    expect 1 'the real files that were read have the hash' replay -v wait.scn --node test.server
    grep 'real files' out >>hashes
}
describe './probe crash //project/input'
for file in input unread input; do echo more >>$file && hash_of_inputs; done
equal "$(uniq -c hashes | awk '{ printf "%s ", $1 }')" '2 1 ' 'the numbers of equal hashes'

# A process ends with its last thread.
describe './probe leave' && expect 2 'exits with status 5' replay wait.scn --node test.server

describe './probe fork'
expect 3 'the server makes the unsupported call fork' run --node test.server --seeds 1..2
describe './probe fork' 'absent-calls = fork' && simulate wait.scn && has simulated 'fork(): Function not implemented'
if is_full; then
    describe './probe count'
    expect 3 'a loop that cannot be suspended' replay wait.scn --node test.server
fi
finish
