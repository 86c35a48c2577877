#!/bin/sh
# void_entries.sh RAFTSIM - a node without sessions may discard committed commands with HOST_EXPIRED, at every level. Only a node that
# forwards is offered HOST_AT_MOST_ONCE.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# discarding NAME SCRIPT - builds NAME.so, in which every seventh entry is void and its command is refused.
discarding() {
    template "$1" 's/HOST_EXECUTED/n->commit % 7 == 0 ? HOST_EXPIRED : &/' \
        's/\(command).id, \)HOST_OK/\1n->commit % 7 == 0 ? HOST_REFUSED : HOST_OK/' "$2"
}

for level in 0 1; do
    discarding "level$level" "s/\.level = 2/.level = $level/"
    exits 0 run --node "./level$level.so" --seeds 1..20
    exits 0 check-node "./level$level.so" -v
    lacks out HOST_AT_MOST_ONCE
done

discarding forwarding 's/^    \.start = start,/& .variations = HOST_FORWARDS,/'
exits 0 run --node ./forwarding.so --seeds 1..20
expect 0 HOST_AT_MOST_ONCE check-node ./forwarding.so -v
expect 0 "ok    HOST_AT_MOST_ONCE" check-node ./forwarding.so --propose --seeds 1..20

template skipping 's/host->apply(host, n->commit/if (n->commit % 7 != 0) &/' 's/\(command).id, \)HOST_OK/\1n->commit % 7 == 0 ? HOST_UNKNOWN : HOST_OK/'
expect 1 "if the entry is void, apply it with HOST_EXPIRED" run --node ./skipping.so --check state-machine-safety --no-shrink

# A session that has executed a later command need not say what has become of an overtaken one.
exits 0 run --node hosted:raft+forgets-overtaken --seeds 1..100
finish
