#!/bin/sh
# releases.sh ROOT - only the migrations know of a release, and only the reader of each kind of file calls its migration.
set -eu
root=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The ways to name a release: by its number, which is no part of an address, by a constant, or by its age.
ways='(^|[^.0-9])0\.[0-9]+\.0([^.0-9]|\.?$|\. )
\<RELEASE_[0-9]
\<([Ee]arlier|[Ee]arliest|[Oo]lder|[Ff]ormer|[Ff]irst|[Pp]revious) (releases?|raftsim)\>
\<([Ee]arlier|[Ee]arliest) versions?\>
\<[Rr]eleased (versions?|names?|spellings?|values?|signatures?|scenarios?|nodes?)\>'

sources() { grep -rnE --include='*.[ch]' --include='*.def' --exclude-dir=tests --exclude-dir=migration -e "$1" sim reports fuzz include; }

# The files that may call each migration. name_migration.h serves several readers.
readers='^sim/run/scenario/scenario_parse\.c:.*/scenario_migration\.h
^sim/run/seed/saved_run\.c:.*/(saved_run|name)_migration\.h
^sim/search/fuzzing/input\.c:.*/(input|name)_migration\.h
^sim/search/campaign/known(_condition)?\.[ch]:.*/(known|name)_migration\.h
^sim/search/campaign/merge(_read)?\.c:.*/shard_migration\.h
^sim/run/scenario/syntax/argument(_list)?\.c:.*/name_migration\.h'

# violations TREE - prints each line that breaks a rule.
violations() {
    (cd "$1" && { sources "$ways" || true; } && { sources '^#include ".*_migration\.h"' | grep -vE -e "$readers" || true; })
}

found=$(violations "$root")
[ -z "$found" ] || { printf 'FAILED: these lines belong in a migration:\n%s\n' "$found"; exit 1; }

# The test can fail: each of these lines is found, except in a migration.
mkdir -p "$work/sim/run/seed/migration" "$work/reports" "$work/fuzz" "$work/include"
while read -r line; do
    echo "$line" >"$work/sim/run/seed/migration/new.c"
    rm -f "$work/sim/run/seed/new.c"
    [ -z "$(violations "$work")" ] || { echo "FAILED: found in a migration: $line"; exit 1; }
    echo "$line" >"$work/sim/run/seed/new.c"
    [ -n "$(violations "$work")" ] || { echo "FAILED: not found: $line"; exit 1; }
done <<'LINES'
/* Up to 0.8.0, datagrams were never reordered. */
/* This was added in 0.10.0. */
if (strcmp(build, "0.1.0") == 0) return;
if (is_before(s, RELEASE_0_7)) return;
/* The shards of earlier releases lack it. */
/* Earlier versions have fewer counters. */
/* An older raftsim would crash. */
/* Released versions have none. */
#include "base/common/migration/name_migration.h"
LINES
echo "only the migrations know of a release"
