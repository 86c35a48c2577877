#!/bin/sh
# modules.sh SIM - the structure of sim/. No #include goes up, in the order of the modules in sim/meson.build; the build enforces
# this, too, but this test names the line. No files include each other in a cycle, where a .c file and its header count as one.
# The product includes no file of examples/. No directory has more than 60 source files. And no coverage counter is read in the
# world or by a check.
set -eu
sim=$(realpath "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export LC_ALL=C
modules=$(sed -n '/^foreach name : \[/,/\]/p' "$sim/meson.build" | grep -o "'[a-z_/]*'" | tr "'\n" '  ')

# includes TREE - prints each include of a header of the tree, as FILE LINE HEADER, with paths below the tree.
# shellcheck disable=SC2016 # awk
includes() {
    (cd "$1" && find . -name tests -prune -o -name '*.[ch]' -printf '%P\0' | sort -z | xargs -0 awk -F'"' '
        BEGIN { for (i = 1; i < ARGC; i++) { name = ARGV[i]; sub(/.*\//, "", name); path[name] = ARGV[i] } }
        /^#include "/ && $2 in path { print FILENAME, FNR, path[$2] }')
}

upward() {
    includes "$1" | awk -v modules="$modules" '
        BEGIN { for (n = split(modules, names, " "); n > 0; n--) level[names[n]] = n }
        function module(path, parts) {
            split(path, parts, "/")
            return parts[1] "/" parts[2] in level ? parts[1] "/" parts[2] : parts[1]
        }
        !(module($1) in level) || level[module($3)] > level[module($1)] { print $1 ":" $2 ": " $3 }'
}

cycles() { includes "$1" | sed -E 's/\.[ch] [0-9]+ / /; s/\.h$//' | { tsort >/dev/null || true; } 2>&1; }

crowded() {
    find "$@" '(' -name node_modules -o -name released ')' -prune -o '(' -name '*.[ch]' -o -name '*.js' -o -name '*.sh' ')' -printf '%h\n' |
        sort | uniq -c | awk '$1 > 60'
}

# from_examples DIRECTORY... - prints each line of a source, build file or mutant that takes a file from examples/.
from_examples() {
    grep -rnE --exclude-dir=tests --include='*.[ch]' --include=meson.build --include='*.patch' \
        "^(# *include|\+\+\+ ).*examples/|^[^#]*'[^']*examples/" "$@" || true
}

# none WHAT FOUND
none() { [ -z "$2" ] || { printf 'FAILED: %s:\n%s\n' "$1" "$2"; exit 1; }; }

none "includes that go up" "$(upward "$sim")"
none "include cycles" "$(cycles "$sim")"
none "parts of the product that come from examples/" \
    "$(cd "$sim/.." && from_examples sim reports fuzz include raft/*.[ch] raft/host)"
none "directories with more than 60 source files" "$(cd "$sim/.." && crowded adapters examples fuzz include raft reports sim tests threads)"

# The test can fail: each of these edits of a copy is found.
cp -r "$sim" "$work/sim"
finds() { "$1" "$work/sim" | grep -q "$2" || { echo "FAILED: $1 does not find $2"; exit 1; }; }
echo '#include "campaign.h"' >>"$work/sim/world/cluster.h"
finds upward '^world/cluster.h:[0-9]*: campaign/campaign.h'
echo '#include "commands.h"' >>"$work/sim/output/junit.c"
echo '#include "hosted_state.h"' >>"$work/sim/world/process.c"
finds upward '^world/process.c:[0-9]*: driver/hosted/hosted_state.h'
finds upward '^output/junit.c:[0-9]*: cli/commands/commands.h'
echo '#include "two.h"' >"$work/sim/cli/commands/one.c"
echo '#include "one.h"' >"$work/sim/cli/two.c"
touch "$work/sim/cli/commands/one.h" "$work/sim/cli/two.h"
finds cycles 'cli/commands/one$'
echo '#include "../examples/server/files.h"' >>"$work/sim/os/path.c"
finds from_examples 'os/path.c:[0-9]*:#include'
echo "module_sources += files('../../examples/server/client.c')" >>"$work/sim/os/meson.build"
finds from_examples 'os/meson.build:[0-9]*:module_sources'
seq -f "$work/sim/os/%g.c" 61 | xargs touch
finds crowded /os

# Prints each line in the tree $1 that reads a coverage counter where clusters decide or are judged. Only
# cluster_cover() in cluster.h touches a counter there; a reset clears them all.
counter_reads() {
    (cd "$1" && grep -nE '(->|\.)counts\>' world/*.[ch] driver/*/*.[ch] faults/*.[ch] liveness/*.[ch] engine/*.[ch] check/*.[ch] check/declared/*.[ch] check/evidence/*.[ch] check/reported/*.[ch] |
        grep -vE '^world/cluster\.h:[0-9]+: *c->counts\[event\]\+\+;$|: *memset\(c->counts, 0, ') || true
}

found=$(counter_reads "$sim")
[ -z "$found" ] || { echo "FAILED: a coverage counter decides nothing, but is read:"; echo "$found"; exit 1; }
echo 'static bool is_late(struct cluster *c) { return c->counts[COVERAGE_CRASH] > 0; }' >>"$work/sim/liveness/goal.c"
counter_reads "$work/sim" | grep -q '^liveness/goal.c:[0-9]*:static bool is_late' ||
    { echo "FAILED: a counter that is read is not found"; exit 1; }

# A rule asks for the facts that it needs, so that the list of the checks that are off stays true.
none "rules that compare levels" "$(cd "$sim/check" && grep -nE 'LEVEL_[A-Z]|cluster_is_reported' ./*.[ch] declared/* evidence/* | grep -v '^./observables\.c:')"
none "rules that read declarations" "$(cd "$sim/check" && grep -nE '[.>]supports|variations|node_declarations|HOST_[A-Z_]+\)' check_*.c)"
none "rules that guess what is unseen" "$(cd "$sim/check" && grep -nE '[.>](unseen|held|is_behind)\>' check_*.c)"

# Each name of a file is unique, so that it is found by its name.
twice=$(find "$sim" "$sim/../raft" -name '*.[ch]' ! -path '*/tests/*' | sed 's,.*/,,' | sort | uniq -d)
[ -z "$twice" ] || { echo "FAILED: files of the same name: $twice"; exit 1; }
echo "no include goes up or in a cycle, and no counter decides"
