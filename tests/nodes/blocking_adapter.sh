#!/bin/sh
# blocking_adapter.sh RAFTSIM - an adapter on blocking.h passes in each legal variation, and the right check finds each typical mistake.
# The subject is a released adapter for a library with callbacks, which is compiled with the current headers.
# suite: full
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
released=$root/tests/compat/released/f9b74b4/node

# build_with [FILE SCRIPT]... - builds node.so from copies of the adapter, its library and the headers, which the sed scripts edit.
build_with() {
    rm -rf copy && mkdir copy
    cp -R "$released/callbacks.c" "$released/tiny_raft.h" "$root/include/raftsim" copy
    while [ $# -gt 0 ]; do
        edit "copy/$1" edited "$2" && mv edited "copy/$1"
        shift 2
    done
    ${CC:-cc} -shared -fPIC -O1 -w -Icopy copy/callbacks.c -o node.so || fail "the adapter does not build"
}

node_passes() {
    exits 0 run --node ./node.so --seeds 1..500 --nodes 1..7
    exits 0 check-node ./node.so
}

# variation FILE SCRIPT... - a node that works in this other way is correct, too.
variation() { build_with "$@" && node_passes; }

# mistake PATTERN FILE SCRIPT... - a campaign fails, and its output or that of check-node matches the pattern.
mistake() {
    pattern=$1
    shift
    build_with "$@"
    ! "$raftsim" run --node ./node.so --seeds 1..5000 --nodes 3..5 --no-shrink >found || fail "$2: the campaign finds nothing"
    "$raftsim" check-node ./node.so >>found
    matches found "$pattern"
}

build_with
exits 0 check-node ./node.so
for profile in mixed calm lossy split crashy swarm; do exits 0 run --node ./node.so --profile $profile --seeds 1..500 --nodes 1..7; done

# The library keeps its own time.
variation callbacks.c 's/^    blocking_note(.*/    if (r->elapsed == 0) a->b.out->timer_us = r->timeout * 3000u;\n&/'
# Leaders append no entry of their own.
variation tiny_raft.h 's/^    tiny_append(r, (struct tiny_entry){.term = r->term});//' callbacks.c 's/ | NODE_HAS_NOOP//'
# A server reads all its sockets, saves once, and then answers.
variation callbacks.c 's/^    blocking_step(/    blocking_turn(/'
# Voters ignore candidates for a while after they have heard from a leader.
variation callbacks.c 's/^    node_set voters;/&\n    uint64_t heard_us;/
    s/^    r->elapsed = COUNTING;/&\
    const struct tiny_message *m = event->u.packet.bytes;\
    bool is_packet = event->type == NODE_RECEIVE;\
    if (is_packet \&\& m->kind == TINY_VOTE \&\& a->heard_us \&\& a->heard_us + 150000 > event->now_us) return;\
    if (is_packet \&\& m->kind == TINY_APPEND) a->heard_us = event->now_us + 1;/'

# The library treats what it has persisted as durable, but its disk works in the background.
mistake '^violation ' callbacks.c 's/^    a->voters = disk->image.members.voters;/&\n    a->b.is_background = true;/'
# A packet waits only for the previous write.
mistake '^violation promise-durable ' raftsim/blocking.h 's/? b->written : 0;/? b->written - 1 : 0;/'
# A snapshot is not answered.
mistake '^FAIL  brings a node up to date' tiny_raft.h 's/^    tiny_reply(r, source, true, m->snapshot.index);//'
# A follower commits entries that the message did not verify.
mistake '^violation ' tiny_raft.h 's/tiny_commit(r, m->commit < end ? m->commit : end);/tiny_commit(r, m->commit < r->last ? m->commit : r->last);/'
# Each write repeats the whole log.
mistake '^violation contract ' callbacks.c 's/blocking_save_log(layer_of(r), from, r->last)/blocking_save_log(layer_of(r), 1, r->last)/'

# Pre-vote cannot be turned off. The library above has none, so the subject is the core, without its disk format.
core_objects
edit core/node_raft.c always.c 's/\.pre_vote = config->pre_vote,/.pre_vote = true,/' 's/ | NODE_HAS_FORMAT//'
rm core/node_raft.o
core_cc -shared always.c core/*.o -Wl,--defsym=raftsim_node=core -o node.so
node_passes
finish
