#!/bin/sh
# log_evidence.sh RAFTSIM - the findings of common bugs in the C template name both sides, and each step that they cite is that event
# in the trace.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# Yields, for each item of evidence about a log or a state machine, whether an action of its node in its step has caused it.
# shellcheck disable=SC2016 # jq
confirmations='
    def numbers($pattern): capture($pattern) | map_values(if . then tonumber else . end);
    def covers($pattern; $index): any(numbers($pattern); .first <= $index and $index <= (.last // .first));
    def shows($text):
        ($text | [scan("(?:index|entry) ([0-9]+)")[0] | tonumber] | last) as $index |
        if $text | test(" appended ") then covers("appends [0-9]+/(?<first>[0-9]+)(\\.\\.[0-9]+/(?<last>[0-9]+))?"; $index)
        elif ($text | test("advanced its state")) and test("installs the snapshot at \($index)\\b") then true
        elif $text | test(" applied |advanced its state") then covers("applies (?<first>[0-9]+)(\\.\\.(?<last>[0-9]+))?"; $index)
        elif $text | test(" committed ") then any(numbers("commits (?<last>[0-9]+)"); $index <= .last)
        elif $text | test(" deleted ") then any(numbers("truncates from (?<first>[0-9]+)"); .first <= $index)
        elif $text | test(" (restored|installed) ") then test("installs the snapshot at \($index)\\b")
        else empty end;
    records("action") as $trace | [(finding // records("scenario")[0]).evidence[] | select(.step) | . as $item |
        [$trace[] | select(.step == $item.step and (.action | test("n\($item.node)\\b"))) | .caused | shows($item.text)] as $results |
        if $results != [] then $results | any elif any($trace[]; .step == $item.step) then empty else false end]'

# explains NODE LEVEL CHECK MESSAGE - the first finding of the check in NODE.so has a message that matches the regular
# expression, and the trace confirms at least two of its cited steps and contradicts none.
explains() {
    node=$1 message=$4
    set -- --node "./$node.so" --level "$2" --check "$3" --nodes 3..5 --no-shrink --format json
    exits 1 run "$@" --seeds 1..2000
    exits 1 run "$@" --seed "$(query finding.seed)" --trace
    query finding.text >text
    matches text "^$message\$"
    holds "$confirmations | length >= 2 and all" || fail "in the evidence of $node"
}

n='n[0-9]' number='[0-9]+' command='c[0-9]+\.[0-9]+'
entry="($command|a no-op) of term $number"

# A follower commits entries that it has not compared with the leader's.
template unverified 's/commit_to(n, min(m->commit, reply.index))/commit_to(n, min(m->commit, last(n)))/'
explains unverified 2 state-machine-safety "$n treats index $number as committed, but has $entry at index $number, where $entry was committed by $n in step $number"

# One message has too few entries to reach the conflict at index 9, where n3 keeps "x=8".
{
    printf '%s\n' 'cluster 3' 'mode manual' 'partition {n1} {n2 n3}' 'timeout n3' 'deliver n3 -> n2 vote' 'deliver n2 -> n3 vote-reply'
    seq -f 'propose n3 "x=%g"' 8
    printf '%s\n' heal 'heartbeat n3' 'deliver n3 -> n1 append' 'timeout n1' 'deliver n1 -> n2 vote' 'partition {n1} {n3}' settle \
        'timeout n2' settle 'propose n2 "x=9"' settle
} >unverified.scn
expect 1 'n3 treats index 9 as committed, but has "x=8" of term 1 at index 9, where a no-op of term 2 was committed by n1 in step' \
    replay unverified.scn --node ./unverified.so
# Without logs, the contradiction shows only when the correct leader passes that index.
for level in 1 0; do
    expect_json 1 'records("scenario")[0].text | test(": n3 applied \"x=8\" at index 9 in step [0-9]+, but n2 has no command there")' \
        replay unverified.scn --node ./unverified.so --level "$level" --trace
    holds "$confirmations | length >= 2 and all"
done

template suffix 's/^    n->base = n->commit = index;/    const size_t cut = (index - n->base) * sizeof(struct entry);\n&/' \
    's/^    n->log.size = 0;/    n->log.size = n->log.size > cut ? n->log.size - cut : 0;\n    if (n->log.size > 0) memmove(n->log.bytes, n->log.bytes + cut, n->log.size);/'
explains suffix 2 log-matching "$n kept entry $number of term $number after installing a snapshot at index $number in step $number, although its log conflicts with that snapshot: at index $number it had $entry, but $entry was committed there by $n in step $number"

template backwards 's/^    if (m->index < n->base) {/    if (m->type == SNAPSHOT \&\& m->index < n->commit) n->sim.host->restore(n->sim.host, m->index, rest, size);\n&/'
for level in 2 0; do
    explains backwards "$level" state-machine-safety "$n (moved its state machine back from index $number to $number by restoring a snapshot in step $number; .*|rolled back to a snapshot at index $number in step $number, after applying entry $number, .*)"
done

template unsynced 's/^            persist(n, index);/            n->scratch.size = 0, add_state(n, index), record_log_append(\&n->wal, n->scratch.bytes, n->scratch.size);/'
explains unsynced 2 commit-quorum "leader $n of term $number committed entry $number \($entry\) on a packet from ($n), but it is durable on only .*\2.* would lose it in a power loss.*"
explains unsynced 2 committed-durability "entry $number \($entry\) was committed by $n in step $number, but $n could win an election without it, .* lost it in (a crash|crashes).*"
finish
