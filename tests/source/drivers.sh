#!/bin/sh
# drivers.sh ROOT - no code branches on the kind of node or disk, except the drivers and the two modules below them that load and
# host nodes. All other code calls sim/cluster/driver/driver.h, or asks sim/node/catalog/node_facts.h for the property that it depends on.
set -eu
root=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The ways to find out the kind: the fields that only one kind of node has, the setting of a running cluster, the address of a driver,
# the level that only node.h has, and the private state of a driver.
ways='(->|\.)host\>([^ ]|$| [^=]| ==)
\<NODE_(HAS|IS|NEEDS|LOGS|APPLIES|HEARS|SURVIVES|REPEATS|RELAYS|STORES)_[A-Z_]+\>([^)]|$|\)[^,])
->config\.disk\>
\<(hosted|stepped|record|format)(_disk)?_driver\>
node_level\([^()]*\) *([!=]=|<|>=) *LEVEL_NODE_H
node_level\([^()]*\) *(>|<=) *LEVEL_REPLICATION
->driver_state\>
#include "([a-z_/]*/)?(instance|calls|status|hosted(_[a-z]*)?|replies|stepped_[a-z]*|applier|[a-z]*_disk)\.h"'

# branches TREE - prints each such line. A state machine has a field `host` of its own, and observables.c derives from the kind what
# the checks can see. The dialects and the executable servers are nodes, and have a host, as sim/linux does.
branches() {
    (cd "$1" && grep -rnE --include='*.[ch]' --exclude-dir=tests -e "$ways" sim reports fuzz |
        grep -vE '^sim/(cluster/driver|node/host|node/catalog|key_value/host)/|^fuzz/dialects/|^sim/linux/|^sim/node/server/|^sim/node/machine/directory\.c:' |
        grep -vE '^sim/check/rules/observables\.c:|[/"](check_disk|(hosted|stepped)_(log|observe))\.h"$') || true
}

found=$(branches "$root")
[ -z "$found" ] || { printf 'FAILED: branches on the kind of node or disk:\n%s\n' "$found"; exit 1; }

# The test can fail: each of these lines is found.
mkdir -p "$work/sim/cluster/faults" "$work/reports" "$work/fuzz"
while read -r line; do
    echo "$line" >"$work/sim/cluster/faults/new.c"
    [ -n "$(branches "$work")" ] || { echo "FAILED: not found: $line"; exit 1; }
done <<'LINES'
if (c->impl->host != NULL) return;
if (c->impl->host == NULL) return;
if (!job.impl->host) return;
if (c->config.disk != DISK_RECORDS) return;
if (c->driver == &hosted_driver) return;
if (c->disk_driver == &record_disk_driver) return;
if (c->impl->supports & NODE_HAS_READS) return;
if (node_level(c->impl) == LEVEL_NODE_H) return;
if (node_level(impl) > LEVEL_REPLICATION) return;
struct hosted *h = c->driver_state;
#include "node/host/instance.h"
#include "cluster/driver/hosted/hosted_view.h"
LINES
echo "only the drivers know the kind of node and disk"
