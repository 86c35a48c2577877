#!/bin/sh
# server_failures.sh RAFTSIM - the death or the stall of an executable leads to its reason and its function.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
program failing "$programs/failing.c"
cp "$programs/failing.py" .
set -- --node test.server

# ---- a death at the start ----

describe './failing config'
expect 2 'exits with status 1: server.conf: No such file' replay wait.scn "$@"
prints 'setting 1:' 'frame 1 of' 'frame 60 of' 'lines omitted; --trace prints all output' 'raftsim has withheld /sys/class/net'
lacks err 'setting 500:'
lacks err 'symlink()'
expect 2 'setting 500:' replay wait.scn "$@" --trace
prints 'frame 30 of' 'earlier, raftsim has withheld symlink()'
lacks err omitted
expect 2 'setting 500:' run "$@" --nodes 1 --seed 1 --trace
describe './failing files'
expect 2 "a call has failed at raftsim's limit of" replay wait.scn "$@"

# ---- a later death ----

describe './failing late'
expect 1 'exits with status 1: server.conf: No such file' replay wait.scn "$@"
prints 'n1 had served no request since its start' 'raftsim has withheld /sys/class/net' 'frame 1 of' 'frame 60 of'
lacks out 'symlink()'
lacks out 'a timer'
equal "$(sed -n '/backtrace:/,$p' out | grep -c withheld)" 0 'the lines of raftsim in the backtrace'
expect 1 'earlier, raftsim has withheld symlink()' replay wait.scn "$@" -v

# dies COMMAND SIGNATURE - the program's exit has that signature, after panic/panicked/.
dies() {
    describe "$1"
    expect 1 "\"panic/panicked/$2\"" replay wait.scn --node test.server --format json
}
index_error='status-1:-IndexError-list-index-out-of-range'
dies 'python3 -S /project/failing.py append' "$index_error/in-append"
dies 'python3 -S /project/failing.py load' 'status-1:-json.decoder.JSONDecodeError-Expecting-value-line-column-char/in-load'
dies 'python3 -S /project/failing.py survive' 'status-1:-the-lease-has-expired'
dies 'python3 -S /project/failing.py apply' "$index_error/in-apply"
expect 1 'exits with status 1 in apply: IndexError' replay wait.scn "$@"
exits 0 explain "panic/panicked/$index_error/in-apply"

# One known crash does not accept another, but the pattern of 0.9.0 accepts both.
echo 'allows = early-faults' >>test.server
for entry in '1 /in-append' '0 /in-apply' '0 '; do
    echo "panic/panicked/$index_error${entry#* } | a reason" >known.txt
    exits "${entry% *}" run "$@" --nodes 1 --seed 1 --profile calm --no-shrink --known known.txt
done

# A text of usage follows the error. The pattern of 0.10.0 has only its last line.
usage() {
    printf '%s\n' 'import sys, time' 'time.sleep(2)' "sys.exit('$1\\nFlags:\\n  -v  log more')" >usage.py
    dies 'python3 -S /project/usage.py' "status-1:--v-log-more$2"
}
usage 'db: error: no disk' /after-db-error-no-disk
usage '2024/01/01 10:00:00 ERROR no disk' /after-ERROR-no-disk
usage 'a dial had an error: refused' ''
usage 'Error: no disk' /after-Error-no-disk
expect 1 'exits with status 1: Error: no disk' replay wait.scn "$@"
echo 'allows = early-faults' >>test.server
for entry in '1 /after-Error-locked' '0 /after-Error-no-disk' '0 '; do
    echo "panic/panicked/status-1:--v-log-more${entry#* } | a reason" >known.txt
    exits "${entry% *}" run "$@" --nodes 1 --seed 1 --profile calm --no-shrink --known known.txt
done

# ---- a death during a shutdown ----

# stops STATUS TEXT HANDLER - the handler of SIGTERM runs that code. The program has printed a traceback just before the signal.
printf '%s\n' 'cluster 1' 'set election-timeout 1s..2s' 'run 1050ms' 'shutdown n1' 'run 1s' 'expect down n1' >shutdown.scn
stops() {
    printf '%s\n' 'import signal, sys, time' "def stop(*_): $3" 'signal.signal(signal.SIGTERM, stop)' 'time.sleep(1)' \
        'print("Traceback (most recent call last):", flush=True)' 'time.sleep(9)' >stopping.py
    describe 'python3 -S /project/stopping.py' 'allows = early-faults'
    expect "$1" "$2" replay shutdown.scn --node test.server
}
stops 1 'exits with status 1 in stop: AttributeError' 'sys.flush()'
stops 1 'exits with status 1: FATAL: the log is not synced' 'sys.exit("FATAL: the log is not synced")'
stops 1 'exits with status 1' 'sys.exit("TypeError: log is null\n\nNode.js v20.1.0")'
for line in 'shutting down' 'FATAL: got signal 15' 'fatal: SIGTERM' 'FATAL: terminating' 'INFO stopping after 0 panics'; do
    stops 0 '1 passed' "sys.exit('$line')"
done
stops 0 '1 passed' 'print("panic: a worker"); sys.exit(0)'
stops 0 '1 passed' 'print("panic: a worker", flush=True); time.sleep(0.3); sys.exit(1)'

# ---- a stall ----

printf '%s\n' 'cluster 1' 'set election-timeout 1s..2s' 'set stall-limit 10' 'run 3s' liveness >stall.scn
describe 'python3 -S /project/failing.py deadlock'
expect 3 '1 thread waits in deadlock (failing.py:' replay stall.scn "$@"

describe './probe wait' '[n1]' 'client = ./failing refuse'
sed 's/cluster 1/cluster 3/' stall.scn >three.scn
expect 3 'n2,n3 have stopped serving and refusing requests, and no put succeeds' replay three.scn "$@"
describe './probe wait' '[n1]' 'client = ./failing refuse'
expect 3 'not the leader' replay stall.scn "$@"
lacks out 'stopped serving'

# A new error postpones the verdict, whether its request is refused or has an unknown result.
stall_time() {
    describe './probe wait' 'allows = early-faults' '[n1]' "client = ./failing errors $1 $2"
    exits 3 replay stall.scn --node test.server
    seconds=$(sed -n 's/.*at \([0-9]*\)[.0-9]* s, long after.*/\1/p' out)
}
for result in refused unknown; do
    stall_time $result 9999 && unchanged=$seconds
    stall_time $result 7
    [ "$seconds" -gt $((unchanged + 10)) ] || fail "new errors with the result $result end after $seconds s, and one error after $unchanged s"
done

# ---- other languages ----

require go java javac rustc
quick_go_builds
command_exits 0 env CGO_ENABLED=0 go build -o failing-go "$programs/failing.go"
dies './failing-go apply' 'status-2:-panic-runtime-error-index-out-of-range-with-length/in-main.raft.apply'
dies './failing-go commit' 'status-2:-panic-the-log-is-empty-recovered-repanicked/in-main.raft.commit'
describe './failing-go deadlock'
expect 3 '4 threads wait in main.raft.vote (failing.go:' replay stall.scn "$@"
# SIGQUIT ends a Go program, but this one was asked for its stacks more than once.
lacks out 'exits with'

command_exits 0 javac -d . "$programs/Failing.java"
java='java -Xshare:auto -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp /project Failing'
dies "$java apply" 'status-1:-Exception-in-thread-main-java.lang.IllegalStateException-it-cannot-con/in-Failing.apply'
describe "$java deadlock"
expect 3 '1 thread waits in Failing.vote (Failing.java:' replay stall.scn "$@"

command_exits 0 rustc -o failing-rust "$programs/failing.rs"
describe 'RUST_BACKTRACE=1 ./failing-rust'
expect 1 'exits with status 101 in failing::Raft::apply' replay wait.scn "$@"
describe ./failing-rust
expect 1 'exits with status 101 in failing.rs:10' replay wait.scn "$@"
finish
