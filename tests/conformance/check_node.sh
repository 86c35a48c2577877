#!/bin/sh
# check_node.sh RAFTSIM - check-node tests each declared capability, and finds a leak. The core declares all of these capabilities, the
# naive node none, and a copy of the core that breaks the rule of one fails its conformance test.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

exits 0 check-node raft --format json
mv out core.json
exits 0 check-node naive --format json
mv out naive.json

# answers TEST ANSWER [FILE] - TEST is the start of the name of a conformance test.
answers() { holds "map(select(.shows | startswith(\"$1\")).answer) == [\"$2\"]" "${3:-out}"; }

# A library may not declare a disk format.
core_objects
sed -i 's/ | NODE_HAS_FORMAT//' core/node_raft.c
core_cc -c core/node_raft.c -o core/node_raft.o

# breaks TEST FILE SCRIPT - the sed script makes a file of the core break the rule.
breaks() {
    edit "core/$2" broken.c "$3"
    # shellcheck disable=SC2046 # The names contain no blanks.
    core_cc -shared broken.c $(find core -name '*.o' ! -name "${2%.c}.o") -Wl,--defsym=raftsim_node=core -o broken.so
    exits 1 check-node ./broken.so --format json
    answers "$1" failed
    answers "$1" held core.json
    answers "$1" "not supported" naive.json
}

breaks "exits when a write fails" node_raft.c 's/out->shut_down = RAFT_MARK(failed_write_ends_node);//'
breaks "starts when a crash has kept a later write" node_raft.c \
    's/^    struct raft_snapshot snapshot = .*/&\n    if (disk->entry_count > 0 \&\& disk->entries[0].term > disk->term) __builtin_trap();/'
breaks "applies after a crash only" node_raft.c 's/\.applied = disk->applied,//'
breaks "serves a read that is asked again" read.c \
    '/^void raft_read_begin/,/^}/s/^    out->leader = .*/&\n    for (int i = 0; i < r->read_count; i++) if (r->reads[i].handle == handle) __builtin_trap();/'
breaks "votes for nobody after it has lost entries" node_raft.c 's/\.is_damaged = disk->is_damaged,//'
breaks "catches up from the same leader" recovery.c 's/m->damages > \*damages/false/'

# A campaign cannot see that a node does not free its log.
naive leaky 's/^    free(n->log);//'
expect 1 "FAIL  runs repeatedly" check-node ./leaky.so
finish
