#!/bin/sh
# server_setups.sh RAFTSIM - a description states its sizes, numbers and exits, and the trial run names a mistake in it.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
set -- --seeds 1..2 --steps 20 --profile calm --no-shrink -j 1

# ---- sizes ----

template three sample.server 's/{others :n#}/n2 n3/' \
    's|^\[options\]|[n2]\nserver = python3 -S /project/server.py 64 n2 n1 n3\n[n3]\nserver = python3 -S /project/server.py 64 n3 n1 n2\n&|'
"$raftsim" run --node three/sample.server "$@" --set stall-limit=5 >out 2>err
prints 'a cluster of 5 fails in its trial' "state the server's sizes"
sed -i '1a nodes = 3' three/sample.server
expect 0 ', 3 nodes' run --node three/sample.server "$@"
lacks out 'its trial'
rejects 'states another size' run --node three/sample.server --nodes 3..4
expect 3 'a cluster of this size' replay wait.scn --node three/sample.server
for value in 0 5..3 three; do
    describe './probe wait' "nodes = $value"
    rejects 'expected a size' run --node test.server
done

# ---- numbers from 0 ----

describe 'python3 -S -u -c "import sys, time; print(*sys.argv[1:]); time.sleep(9)" {id-1} {others:{#-1}=n#}'
printf '%s\n' 'cluster 3' 'run 1s' >three.scn
simulate three.scn
has simulated '0 1=n2,2=n3'
has simulated '2 0=n1,1=n2'

# ---- exits ----

template lease server.py 's/^Server(/if os.path.exists("state") and time.time() - os.path.getmtime("state") < 3:\n    sys.exit("try again in 3 s")\n&/'
printf '%s\n' 'cluster 1' 'run 2s' 'put n1 k1 v1' 'run 100ms' 'crash n1' 'restart n1' 'run 100ms' liveness >restart.scn
for declared in '1 try again' 1; do
    sed "1a restart-after = $declared" lease/sample.server >lease/declared.server
    expect 0 'its supervisor will restart it' replay restart.scn --node lease/declared.server --trace
done
for declared in '2 try again' '1 is locked'; do
    sed "1a restart-after = $declared" lease/sample.server >lease/other.server
    expect 1 'exits with status 1: try again' replay restart.scn --node lease/other.server
done
sed -i 's/ < 3:/ < 3000:/' lease/server.py
expect 1 'keeps exiting after the faults' replay restart.scn --node lease/declared.server
prints 'exits with status 1: try again'
describe './probe wait' 'restart-after = locked'
rejects 'expected an exit status' run --node test.server

# ---- the trial run ----

set -- "$@" --nodes 3
template null client.py 's/return ask(f"get {key}")/& or "null"/'
exits 1 run --node null/sample.server "$@"
prints 'a cluster of 3 fails in its trial (seed 0), so check the description and the client' 'returns "null"'

template raises client.py 's/return ask(f"get {key}")/& or {}[key]/'
exits 3 run --node raises/sample.server "$@"
prints 'no node can read an absent key' KeyError

template unread client.py 's/ask(f"local {key}")/None/'
expect 3 'fails in its trial' run --node unread/sample.server "$@" --set stall-limit=5

template long client.py 's/ask(f"put {key} {value}")/raise OSError("the call has failed; " * 20 + "the password is wrong")/'
expect 3 'the password is wrong' run --node long/sample.server "$@" --set stall-limit=5
finish
