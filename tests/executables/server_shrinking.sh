#!/bin/sh
# server_shrinking.sh RAFTSIM - an executable's finding shrinks to a few statements, with roles and in the server's own time.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3

template correct
printf '%s\n' 'cluster 3' 'mode manual' 'elect n3' 'expect leader n3' 'elect n1' 'expect leader n1' >elect.scn
exits 0 replay elect.scn --node correct/sample.server
sed -i '/^mode/d' elect.scn
expect 0 '1   0.000000  timeout n3' replay elect.scn --node correct/sample.server --trace # Peers need no help while time passes.

# A client's connections change no election.
for requests in '' 'get n1 k1;get n2 k1;get n3 k1'; do
    echo "set dial-model linux;set latency 1ms..1ms;set sync-time 1ms..1ms;at 10ms;$requests;run 1s;isolate leader;run 1s" | tr ';' '\n' >dials.scn
    exits 0 replay dials.scn --node correct/sample.server --trace
    grep -F '["ask_vote"' out | cut -c 8- >"votes${requests:+.after}"
done
has votes 'datagram port 7000 to 7000'
cmp votes votes.after || fail 'the requests change the elections'

# The stale read follows two needless elections.
template stale
patch --quiet --strip=1 --directory=stale --input="$root/tests/executables/bugs/local_read.patch" || fail 'the patch does not apply'
echo 'run 1s;isolate leader;run 1s;put leader k2 v2;heal;run 1s;crash leader;run 1s;restart all;run 1s;let old = leader;isolate old;run 1s
put leader k1 v1;run 100ms;get old k1;run 100ms' | tr ';' '\n' >long.scn
exits 0 shrink long.scn --node stale/sample.server -j 1 -o short.scn
[ "$(grep -c '^at ' short.scn)" -le 5 ] || fail "the scenario stays long: $(cat short.scn)"
has short.scn 'set election-timeout 500ms..1s'
if grep '^at [^#]* n[1-3]' short.scn; then fail 'the scenario has the number of a node'; fi
expect 1 'stale read: get' replay short.scn --node stale/sample.server --expect pass
prints 'a partition separated' 'the leader instead of'
equal "$(for seed in 2 3 4 5 6 7; do "$raftsim" replay short.scn --node stale/sample.server --seed $seed --expect pass; done |
    grep -c -m 4 ': reproduced the ')" 4 'the first other seeds that fail'

# A recording has the settings that the node ignores, and the pauses of processes.
program store "$programs/store.c" -DRACE
printf '%s\n' 'server = ./store' 'client = ./store client' 'election-timeout = 1s' >racing.server
printf '%s\n' 'node racing.server' 'cluster 1' 'set pre-vote on' 'run 10ms' >cut.scn
expect 0 '1 passed' replay cut.scn --node correct/sample.server
echo 'set pause-model process;run 1s;let f = follower;pause f until 1100ms;put leader k1 v1;run 50ms;crash f;restart f;run 100ms' |
    tr ';' '\n' >pause.scn
exits 0 replay pause.scn --node correct/sample.server --export recorded.scn
for name in pause recorded; do
    exits 0 replay $name.scn --node correct/sample.server --trace
    grep -e deliver -e '=>' out >$name.trace
done
has recorded.scn ' pause n'
cmp pause.trace recorded.trace || fail 'the recording of a pause has other events'

# The shrinker names the function of a delay. The lock of the race is the second one after the sync.
echo 'cluster 1;set sync-time 1ms..1ms;run 1s;put n1 k1 v1;stall n1 250ms nth 2;run 270ms;crash n1;restart n1;run 1s;get n1 k1;run 1s' |
    tr ';' '\n' >race.scn
expect 0 'in "store_entry"' shrink race.scn --node racing.server -j 1
prints 'lost write: '
is_full || finish

# Both ends of a link get roles, and statements about all nodes are joined.
template forgetful server.py 's/self.save()  # A killed.*/del self.log[1:]/'
echo 'cluster 2;run 1s;put leader k1 v1;run 1s;crash n1;crash n2;restart n1;restart n2;run 1s;get leader k1;run 1s' | tr ';' '\n' >all.scn
expect 0 'restart all' shrink all.scn --node forgetful/sample.server -j 1
template impatient server.py 's/^    def begin_term.*/&\n        assert not self.leader/'
for seed in 1 2 3 4 5 6; do # Some runs need the exact times of their first election, whose nodes have other roles.
    echo "seed $seed;cluster 2;run 3s;delay leader -> follower until 6s;run 2s" | tr ';' '\n' >link.scn
    exits 0 shrink link.scn --node impatient/sample.server -j 1
    if grep -q 'delay leader -> follower' out; then break; fi
done
prints 'delay leader -> follower'
finish
