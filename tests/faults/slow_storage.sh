#!/bin/sh
# slow_storage.sh RAFTSIM - the default campaign finds leaders that mishandle a file that stays unreadable, a slow read or a slow
# installation. The correct nodes that resemble them pass.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# sample NAME SCRIPT... - builds NAME.so from the C template, edited by the sed scripts. A message with `accepted` = 2 is a bare
# heartbeat, which gets no reply.
sample() {
    name=$1
    shift
    template "$name" 's/HOST_PROMPT_REPLICATION/HOST_LASTING_ERRORS | HOST_SLOW_READS/' \
        's/^        send_message(n, from, follow(/        if (m.accepted == 2) return;\n&/' "$@"
}
heartbeat='send_message(n, peer, (struct message){.type = APPEND, .accepted = 2}, 0)'

# found NAME TEXT - the default campaign finds a stall, whose short scenario has the text and replays.
found() {
    expect_json 3 'finding.signature | test("^progress/")' run --node "./$1.so" --seeds 1..3000 --out "$1"
    cat "$1"/*.scn >"$1.scn"
    has "$1.scn" "$2"
    [ "$(grep -cv '^#' "$1.scn")" -le 50 ] || fail "the scenario of $1 is long"
    exits 0 replay "$1.scn" --node "./$1.so"
}

# ---- reads ----

# reader NAME SIZE ACTION - before it sends a snapshot, the leader reads SIZE bytes of its file, and does ACTION if that fails.
reader() {
    sample "$1" "s/^    const bool is_compacted = .*/&\n    static char room[1 << 20];\n\
    const int64_t result = is_compacted ? n->sim.host->pread(n->sim.host, n->wal.file, room, $2, 0) : 0;\n\
    if (result < 0) { $3; return; }/"
}
stops='raftsim_check(\&n->sim, result, "read the snapshot")'

reader correct n-\>sim.config.chunk_max "$stops"
exits 0 run --node ./correct.so --seeds 1..140
exits 0 run --node ./correct.so --seeds 1..20 --set byte-time=10ms

reader stays n-\>sim.config.chunk_max "$heartbeat"
found stays 'fail file'

reader checksums n-\>snapshot.size "$stops"
found checksums 'set byte-time'
expect 0 'a long pread() blocks the node' replay checksums.scn --node ./checksums.so --trace

# The error outlasts the end of the faults, but not its node.
printf '%s\n' 'cluster 3' 'mode manual' 'set file-errors on' 'timeout n1' settle 'crash n3' 'propose n1 "x"' settle 'snapshot n1' settle \
    'disk n1 fail file' 'end faults' 'restart n3' 'heartbeat n1' settle 'expect down n1' 'restart n1' settle 'expect alive n1' >lasting.scn
exits 0 replay lasting.scn --node ./correct.so

# ---- installations ----

# installer NAME CONDITION - the leader waits for the reply to a snapshot, and drops it if CONDITION holds. A follower installs each copy.
installer() {
    sample "$1" 's/^    uint64_t votes;.*/&\n    uint64_t sent_us[HOST_NODE_MAX + 1];/' \
        "s/^    const bool is_compacted = .*/&\n    const uint64_t now_us = raftsim_now(\&n->sim), patience_us = 16 * n->sim.config.election_max_us;\n\
    if (is_compacted \&\& n->sent_us[peer] != 0 \&\& now_us < n->sent_us[peer] + patience_us) { $heartbeat; return; }\n\
    if (is_compacted) n->sent_us[peer] = now_us;/" \
        's/^    if (reply.accepted) commit_to.*/&\n    reply.commit = m->type == SNAPSHOT;/' \
        's/^    } else if (m->index > last(n) || /&(m->type == SNAPSHOT \&\& m->index == n->base \&\& m->index == last(n)) || /' \
        "s/^    const uint64_t next = n->next\[from\];/&\n    const uint64_t waited_us = raftsim_now(\&n->sim) - n->sent_us[from];\n\
    if (m->commit != 0) n->sent_us[from] = 0;\n    if (m->commit != 0 \&\& ($2)) return;/"
}
installer patient false
exits 0 run --node ./patient.so --seeds 1..100
installer impatient 'waited_us > n->sim.config.election_max_us'
found impatient 'set install-time'
finish
