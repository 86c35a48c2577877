#!/bin/sh
# server_clients.sh RAFTSIM - a client's late answers, own operations and assertions are judged, and it is copied only on request.
# Datagrams are reordered, and faults may precede the first write.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
cp "$programs/own_client.py" "$programs/ordered.py" .

# with_client BUG [LINE]...
with_client() {
    client="client = python3 -S /project/own_client.py $1"
    shift
    describe './probe wait' 'own-operations = check-sum' 'requires = no-crashes' "$@" '[n1]' "$client"
}
set -- --node test.server

printf '%s\n' 'cluster 1' 'run 100ms' 'put n1 k1 v1' 'run 2s' 'get n1 k1' 'run 100ms' >late.scn
with_client slow && exits 0 replay late.scn "$@"
exits 0 run "$@" --nodes 1 --seed 1 --steps 100
with_client late-loss && expect 1 'violation key-value' replay late.scn "$@"

printf '%s\n' 'cluster 1' 'run 100ms' 'put n1 k1 v1' 'run 10ms' 'call n1 check-sum' 'run 10ms' >call.scn
with_client none && expect 0 'call n1 check-sum succeeds' replay call.scn "$@" --trace
lacks err warning
with_client library && expect 0 'AssertionError: within a library' replay call.scn "$@" --trace
has err 'not counted as a finding: within a library'
expect 0 'warning: an assertion in the client was not counted' run "$@" --nodes 1 --seed 1 --steps 100
with_client dismissed && expect 0 'the sum is not ready' replay call.scn "$@" --trace
lacks err warning
mkdir checks && echo 'assert False, "the sum is wrong"' >checks/sums.py
for bug in helper thread wrapped cleanup refused-cleanup module; do
    with_client $bug '[files]' '/checks = checks' && expect 1 'the sum is wrong (' replay call.scn "$@"
done
describe './probe wait' 'own-operations = check-sum' '[n1]' 'client = python3 -S project/own_client.py sum'
expect 1 'the sum is wrong (own_client.py:' replay call.scn "$@"
describe './probe wait' 'own-operations = check-sum' '[n1]' 'client = python3 -S -O /project/own_client.py sum'
exits 0 replay call.scn "$@"
has err 'has removed all assert statements'
with_client sum && expect 1 'the sum is wrong (own_client.py:' replay call.scn "$@"
expect 1 'key-value/client-assertion' run "$@" --nodes 1 --seeds 1..3 --steps 100 -j 1
has raftsim-out/*.scn 'call n1 check-sum'
still_fails raftsim-out/*.scn "$@"

# Each copy draws other random numbers, which do not depend on the runs that the process has made before.
describe './probe wait' 'allows = copied-client' '[n1]' 'client = python3 -S /project/own_client.py none'
printf '%s\n' 'cluster 1' 'run 100ms' 'put n1 k1 v1' 'run 10ms' 'crash n1' 'restart n1' 'run 100ms' 'put n1 k2 v2' 'run 10ms' >copies.scn
simulate copies.scn
lacks err warning
equal "$(grep '^id' simulated | sort -u | wc -l)" 1 'the number of ids of two copies'
equal "$(grep '^draws' simulated | tr ' ' '\n' | sort -u | wc -l)" 5 'the number of different words'
exits 0 replay copies.scn copies.scn "$@" --trace --format json
equal "$(query '.[].log[]?' | grep '^draws' | sort -u)" "$(grep '^draws' simulated | sort)" 'the numbers of later runs'

# Each start draws its own id if the description allows no copy, or if none can be made.
describe './probe wait' '[n1]' 'client = python3 -S /project/own_client.py none'
simulate copies.scn
equal "$(grep '^id' simulated | sort -u | wc -l)" 2 'the number of ids of two starts'
describe './probe wait' 'allows = copied-client' '[n1]' 'client = python3 -S /project/own_client.py timer'
simulate copies.scn
has err 'could not be copied, and was started anew (2 times): it sets a timer'

# A server that fails as it starts leaves the client of the next run alone.
echo "import os, time; os.path.exists('f') and os.abort(); os.mkdir('f'); os.sync(); time.sleep(1e6)" >once.py
describe 'python3 -S /project/once.py' 'allows = copied-client' '[n1]' 'client = python3 -S /project/own_client.py none'
exits 1 run "$@" --nodes 1 --seeds 1..6 --profile crashy --steps 300 -j 1 --keep-going --no-shrink
lacks out 'was killed'

# Nothing answers, so only early faults can find anything. A campaign of several seeds would end at its trial.
while read -r protocol code line; do
    describe "python3 -S /project/ordered.py {id} $protocol" "$line"
    for seed in 1 2 3 4 5 6; do
        "$raftsim" run "$@" --nodes 2 --seed $seed --profile lossy --steps 400 --set creation-crash=on --set stall-limit=10 --no-shrink >out
        status=$?
        [ $status -eq 3 ] || break
    done
    equal "$status" "$code" "the last exit status for $protocol with '$line'"
done <<'END'
udp 1 allows = early-faults
tcp 3 allows = early-faults
udp 3
END

# A user's scenario is judged, also with faults that campaigns do not have.
printf '%s\n' 'cluster 3' 'isolate n1' 'run 1s' 'expect down n1' >early.scn
describe './probe wait' && exits 1 replay early.scn "$@"
finish
