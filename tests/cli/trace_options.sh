#!/bin/sh
# trace_options.sh RAFTSIM - --trace prints all actions or a selection of them, as text or JSON, with the reason for each refused vote.
# also: sanitizers
# also: tiny
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

rejects "needs a single seed" run --trace
rejects "--last '0'" run --seed 1 --last 0
rejects "--until '0'" run --seed 1 --until 0
rejects "--trace-nodes 'n0'" run --seed 1 --trace-nodes n0
rejects "--trace-nodes 'n1,'" replay nosuch --trace-nodes n1,

set -- run --seed 1 --steps 50 --nodes 3 --profile calm
expect 0 "timeout n" "$@" --trace
exits 0 "$@" --until 7
matches out '^ *7  '
! grep '^ *8  ' out || fail "--until 7 prints step 8"
exits 0 "$@" --last 5 --trace-nodes n2
equal "$(grep -cE '^ *[0-9]+ +[0-9.]+  [a-z]' out)" 5 "the actions of --last 5"
expect_json 0 'records("action") | length > 50 and all(.step >= 0 and .time_us >= 0 and .action != "")' "$@" --trace
expect 1 "last actions" run --node mutant:P01 --seeds 1..50 --no-shrink -v
expect 1 "becomes candidate" replay raftsim-out/*.run --trace

printf 'mode manual\ntimeout n1\nsettle\nexpect leader n1\n' >good.scn
printf 'cluster 3..5\nrun until leader any within 5s\n' >open.scn
expect 0 "timeout n1 => becomes candidate" replay good.scn --trace
expect 0 "timeout n1 => becomes candidate" replay good.scn --until 1
expect 0 "sync n2" replay good.scn --trace-nodes n2
lacks out "sync n3"
expect 2 "a single scenario and a single seed" replay good.scn open.scn --trace
expect 2 "a single scenario and a single seed" replay open.scn --trace --seeds 1..2

# refuses REASON STATEMENTS [NODE]
refuses() {
    printf 'mode manual\n%b' "$2" >vote.scn
    expect 0 "no vote for $1" replay vote.scn --trace --format json --node "${3:-raft}"
}
older='start n1 term 1 log 1/1..1/2\nstart n2 term 1 log 1/1\ntimeout n2\ndeliver n2 -> n1 vote\n'
refuses "n2: its last entry 1/1 is older than 1/2" "$older"
refuses "n2: its last entry 1/1 is older than 1/2" "$older" naive
refuses "n2: n1 has it in term 1" 'timeout n1\ntimeout n2\ndeliver n1 -> n3 vote\ndeliver n2 -> n3 vote\n'
refuses "n1: term 1 is over" 'start n3 term 5\ntimeout n1\ndeliver n1 -> n3 vote\n'
refuses "n2: n1 leads" 'set check-quorum on\ntimeout n1\nsettle\ntimeout n2\ndeliver n2 -> n3 vote\n'
refuses "n2: n1 leads" 'set check-quorum on\nset pre-vote on\ntimeout n1\nsettle\ntimeout n2\ndeliver n2 -> n3 pre-vote\n'
lacks out "no vote for n1"
finish
