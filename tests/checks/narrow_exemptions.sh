#!/bin/sh
# narrow_exemptions.sh RAFTSIM - a declaration, a harmless habit or an accepted finding about speed hides no bug in silence.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# finds NODE CHECK OPTION... - a campaign with only that check fails.
finds() {
    node=$1 check=$2
    shift 2
    expect_json 1 "finding.signature | startswith(\"$check/\")" run --node "$node" --check "$check" --seeds 1..3000 --no-shrink "$@"
}

# ---- syncs, tasks and deferred statuses ----

finds hosted:RD01+sync-before-read-reply read-quorum
finds hosted:RD01+deferred-status read-quorum
finds hosted:PV1+deferred-status pre-vote
finds hosted:PV3+deferred-status pre-vote
finds hosted:RD13+deferred-status lease-promise --profile reads
finds hosted:RD13+late-packets contact --profile reads
finds hosted:RD16+no-transfers read-completion
expect 0 "stability/election-after-restart (need HOST_DISCONNECTS or no HOST_TASKS)" run --node hosted:raft+tasks --seeds 1 -v

# ---- forwarded proposals ----

template twice 's/^    append(n, &e);$/&\n    if (size > 0 \&\& last(n) - n->base < LOG_MAX \&\& n->role == HOST_LEADER) append(n, \&e);/' \
    's/^    \.start = start,/& .variations = HOST_FORWARDS,/'
finds ./twice.so exactly-once
finds ./twice.so exactly-once --level 1 --nodes 1
expect_json 0 'summary.signatures_off | any(. == "exactly-once/executed-twice")' run --node ./twice.so --level 0 --seeds 1..5

# Only the network can duplicate a forwarded proposal, so a second execution is the node's own over ordered links.
set -- 's/APPEND_REPLY, SNAPSHOT };/APPEND_REPLY, SNAPSHOT, FORWARD };/' \
    's/^    memcpy(&m, bytes, sizeof m);/&\n    if (m.type == FORWARD) {\
        struct entry e = {.term = n->term, .size = size - sizeof m};\
        memcpy(e.command, (const char *)bytes + sizeof m, e.size);\
        if (n->role == HOST_LEADER \&\& last(n) - n->base < LOG_MAX) append(n, \&e);\
        return;\
    }/' \
    's/^    \/\* No-ops may fill.*/    if (n->role != HOST_LEADER \&\& n->leader != 0) {\
        raftsim_buffer_set(\&n->scratch, \&(struct message){.type = FORWARD}, sizeof(struct message));\
        raftsim_buffer_add(\&n->scratch, command, size);\
        for (int i = 0; i < COPIES; i++) raftsim_send(\&n->sim, n->leader, n->scratch.bytes, n->scratch.size, "forward");\
        return;\
    }/' 's/^    \.start = start,/& .variations = HOST_FORWARDS, .requirements = LINKS,/'
template once "$@" 's/COPIES/1/' 's/LINKS/HOST_ORDERED_&/'
exits 0 run --node ./once.so --seeds 1..80
template repeats "$@" 's/COPIES/2/' 's/LINKS/HOST_ORDERED_&/'
finds ./repeats.so exactly-once
finds ./repeats.so exactly-once --level 0
template unordered "$@" 's/COPIES/1/' 's/LINKS/0/'
expect 0 "off in some cases: exactly-once/executed-twice" run --node ./unordered.so --seeds 1..100
template promises "$@" 's/COPIES/1/' 's/LINKS/0/' 's/capabilities = /&HOST_AT_MOST_ONCE | /'
finds ./promises.so exactly-once

# ---- commits that no status has shown ----

for dialects in locked-syncs unknown-commit+syncs-last; do finds "hosted:CS03+$dialects" acknowledged --level 2; done

# ---- slow catch-up ----

# A follower of S10 never catches up, and one of R14 only at each heartbeat.
slow=progress/catch-up-waits-for-heartbeats
echo "$slow | The leader waits for its heartbeats" >known.txt
expect_json 3 "finding.signature == \"$slow\"" run --node hosted:R14 --seeds 1..500
expect 0 "reproduced the expected violation of progress" replay "$(query finding.scenario)" --node hosted:R14
expect_json 3 "finding.signature | startswith(\"progress/\") and . != \"$slow\"" run --node hosted:S10 --seeds 1..500 --no-shrink
cp out stall.json
expect_json 3 "finding.seed == $(query finding.seed stall.json)" run --node hosted:S10 --seeds 1..500 --no-shrink --known known.txt

# ---- configurations that a snapshot replaces ----

# A sole voter commits a new configuration by the old one, applies it and compacts it, all in one event.
cat >compacted.scn <<'END'
cluster 3
node hosted:raft+applied-members+repeats-vote-requests+sync-before-read-reply+fixed-timeouts+quiet-start+compacts-at-once
mode manual
at 7418573us timeout n2
settle
reconfigure {n2} via n2
settle
reconfigure {n2 n3} via n2
END
expect 0 "compacts up to 4, commits 4" replay compacted.scn --node hosted:raft+applied-members+compacts-at-once --trace

# One status shows both a transfer and the later removal of its target.
printf '%s\n' 'cluster 4' 'mode manual' 'set node-seed 40' 'timeout n1' settle 'reconfigure {n1 n2 n3} via n1' 'shuffle n1 1' \
    'transfer n1 -> n4' 'settle {n1 n2 n3}' 'timer n1' >removed.scn
expect 0 "commits 2, transfers leadership to n4" replay removed.scn --node hosted:raft+applied-members+deferred-status --trace

# A leader gets a read from its follower, and is deposed before the last reply confirms it.
printf '%s\n' 'cluster 4' 'mode manual' 'set node-seed 3734548913' 'timeout n4' 'settle' 'read n1 r1' 'transfer n4 -> n3' 'settle' \
    >forwarded.scn
expect 0 "serves the read" replay forwarded.scn --node hosted:raft+finishes-reads+forwards-reads --trace

# A leader removes its peer, commits that alone and compacts it, all in one event. It then adds the peer again.
printf '%s\n' 'cluster 2' 'mode manual' 'timeout n1' 'settle' 'reconfigure {n1} via n1' 'reconfigure {n1 n2} via n1' >readded.scn
exits 0 replay readded.scn --node hosted:raft+finishes-reads+leader-reads+overlapping-learners+syncs-last+compacts-at-once+early-sole-leader

# A sole voter commits and compacts two configurations in one event, and a learner then gets the first of them.
printf '%s\n' 'cluster 3' 'mode manual' 'timeout n1' 'settle' 'reconfigure {n2} learners {n1} via n1' 'settle' \
    'reconfigure {n2} learners {n1 n3} via n2' 'settle' >joint.scn
exits 0 replay joint.scn --node hosted:raft+compacts-at-once+joint-only+syncs-last

# A leader loses an entry, resumes its term, and commits and compacts another entry at that index.
printf '%s\n' 'cluster 3' 'mode manual' 'set disk manual' 'timeout n1' 'settle' 'propose n1 "a"' 'propose n1 "lost"' 'crash n1 keep 1' \
    'restart n1' 'settle' 'propose n1 "kept"' 'settle' >resumed.scn
exits 0 replay resumed.scn --node hosted:raft+resumes-term+compacts-at-once

# ---- nodes that never crash ----

# n1 has yet to finish its start when n3 wins, so it may have voted. That is no evidence of a term that it could lose.
printf '%s\n' 'cluster 3' 'mode manual' 'set n1 pre-vote on' 'set n2 pre-vote on' 'set disk manual' 'continue n2' 'continue n3' \
    'deliver n3 -> n2 vote' 'deliver n2 -> n3 vote-reply' 'deliver n3 -> n1 append' >starting.scn
exits 0 replay starting.scn --node hosted:raft+eager-start+no-storage+late-matches+late-apply

# ---- batches ----

# n3 becomes the sole voter. In its last event it wins term 3, commits, and is deposed.
cat >passing.scn <<'END'
cluster 3
mode manual
timeout n1
settle
timeout n2
deliver n2 -> n1 vote-reply
timeout n1
timeout n2
deliver n1 -> n3 append
timeout n3
deliver n3 -> n1 append-reply
timer n1
reconfigure {n3} via n1
deliver n1 -> n3 append
timeout n3
deliver n3 -> n1 append-reply
heartbeat n1
deliver n1 -> n3 append
timeout n3
deliver n3 -> n1 append-reply
heartbeat n1
timeout n2
deliver n1 -> n3 timeout-now
deliver n2 -> n3 vote nth 2
timeout n3
END
expect 0 'becomes follower of term 4, appends 3/5, commits 5' replay passing.scn --trace \
    --node hosted:raft+durable-appends+joint-only+never-syncs+batches-packets+bootstrap-entry+vote-as-hint+drops-retries+stale-matches

# ---- hints ----

exits 0 replay "$root/scenarios/liveness/stale-leader-mixed-check-quorum.scn" --node hosted:raft+no-leader-hint
prints "1 passed"

# ---- ticks ----

# Both candidates round their timeouts to the same tick.
printf '%s\n' 'cluster 2' 'set election-timeout 300ms..301ms' 'set heartbeat 90ms' 'set drift 0' 'liveness' >ticks.scn
exits 0 replay ticks.scn --node hosted:raft+polls --seeds 1..20

# ---- empty disks ----

template plain
printf '%s\n' 'cluster 3' 'mode manual' 'crash n1' 'wipe n1' 'restart n1' 'timeout n1' 'settle' 'expect leader n1' >wiped.scn
exits 0 replay wiped.scn --node ./plain.so

# A follower that is asked for a snapshot removes its log instead, and exits.
template quits 's/^static void compact(void \*node) {/&\n    struct host *h = ((struct node *)node)->sim.host;\
    if (((struct node *)node)->role != HOST_LEADER) { h->unlink(h, "wal"); h->sync_directory(h, "."); h->exit(h); return; }/'
expect 1 "removed it from" run --node ./quits.so --check committed-durability --profile calm --set compact-after=8 --seeds 1..200
prints "exited, and had" "exited, and lost no write"
if grep -E 'Faults needed: [^.]*crashes' out; then fail "an exit counts as a crash"; fi
finish
