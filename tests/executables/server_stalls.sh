#!/bin/sh
# server_stalls.sh RAFTSIM - a wrong description is named before the first seed, and a stall ends early with its own evidence.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
set -- --nodes 3 --seeds 1..2 --steps 20 --profile calm -j 1

# ends_before SECONDS - the stall of the last command was reported before that virtual time.
ends_before() { [ "$(sed -n 's/.*at \([0-9]*\)[.0-9]* s, long after.*/\1/p' out)" -lt "$1" ] || fail "the stall takes over $1 s"; }

template correct
expect 0 '2 passed' run --node correct/sample.server "$@"
lacks out 'replacing a leader'

template client-port client.py s/7000/7001/
expect 3 'no write succeeds even without faults' run --node client-port/sample.server "$@"
prints 'most often with: ConnectionRefusedError' 'the client of n2 cannot reach port 7001 of n2 (refused' 'TCP port 7000 (only on loopback)' '0 passed, 0 failed'
lacks err 'time limit'

template socket-path client.py 's/socket.socket()/socket.socket(socket.AF_UNIX)/' 's/("127.0.0.1", 7000)/chr(0) + "db"/'
expect 3 'the client of n2 cannot reach a Unix socket' run --node socket-path/sample.server "$@"

template peer-port server.py 's/(peer), PORT)/(peer), 7002)/' 's/^Server(/print("it starts", flush=True)\n&/'
expect_json 3 'records("error")[0].kind == "no-write"' run --node peer-port/sample.server "$@"
prints 'the server of n1 cannot reach port 7002 of n' 'listens on UDP port 7000' 'it starts'

# A seed does not wait for the limit of a stall again after its setup has.
template unready client.py 's/^serve(put, get/&, ready=lambda: False/'
sed -i '/^allows/d; s/^operations.*/& ready/' unready/sample.server
expect 3 'most often with: ready: not yet' run --node unready/sample.server --nodes 1 --seed 1 --profile calm --no-shrink
ends_before 110

# A server that keeps failing in new ways has until the deadline, which is six times the limit.
printf '%s\n' 'cluster 1' 'set election-timeout 500ms..1s' 'set stall-limit 10' 'run 100ms' 'put n1 k1 v1' 'run 10ms' liveness >stages.scn
describe './probe wait' '[n1]' 'client = python3 -S /project/own_client.py stages'
cp "$programs/own_client.py" .
exits 0 replay stages.scn --node test.server

template hasty sample.server s/500ms/50ms/
expect 3 'but election-timeout is 0.05 s' run --node hasty/sample.server "$@" --warnings-as-errors
template patient sample.server s/500ms/10s/
expect 0 'replacing a leader took at most' run --node patient/sample.server "$@"

# Each of these bugs begins after a restart.
printf '%s\n' 'set election-timeout 500ms..1s' 'run until leader any within 5s' 'put leader k1 v1' 'run 1s' 'crash all' 'restart all' \
    liveness >restart.scn
exits 0 replay restart.scn --node correct/sample.server
after_restart() { template "$1" server.py "s/self.save()  # A killed.*/$2/"; }

after_restart leaderless 'self.majority = 9'
expect 3 'most often with: this is no leader' replay restart.scn --node leaderless/sample.server
ends_before 110
lacks out 'packets repeat'
lacks out 'busy loop'

after_restart spinning 'list(iter(os.sched_yield, 0))'
expect 3 'the server of n1 has a thread that has been in a busy loop' replay restart.scn --node spinning/sample.server
[ "$(sed -n 's/^FAIL .*: \([0-9]*\) steps.*/\1/p' out)" -lt 15000 ] || fail 'the polls take too many steps'

after_restart late-death 'time.sleep(30); raise OSError("out of files")'
expect 1 'no put had succeeded for' replay restart.scn --node late-death/sample.server
after_restart death 'print(chr(9) + "at frame", flush=True); raise OSError("out of " + "files")'
expect 1 panicked replay restart.scn --node death/sample.server
equal "$(grep -c 'OSError: out of files' out) $(grep -c 'line .*, in __init__' out)" '1 1' 'the copies of the message and the backtrace'
prints '      at frame'
lacks out 'no put had succeeded'
lacks out 'have the hash'

# Of many faults, a wrong result cites those between its operations.
after_restart forgetful 'del self.log[1:]'
{ sed 2q restart.scn && for i in $(seq 12); do printf 'clock n%s wall forward %sms\nrun 1ms\n' $((i % 3 + 1)) "$i"; done && sed 1,2d restart.scn; } >noisy.scn
expect 1 'lost write' replay noisy.scn --node forgetful/sample.server
prints 'n1 crashed'
lacks out 'wall clock'
finish
