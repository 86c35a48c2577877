#!/bin/sh
# keep.sh RAFTSIM - a kept finding fails while its bug exists, and passes after the fix.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# The test fails on the mutant and passes on the core, even if the core makes one of its actions impossible.
exits 1 run --node hosted:E03 --out found
set -- found/*.scn
finding=$1
expect 0 'it fails until the bug is fixed, with election-safety/' keep "$finding"
set -- scenarios/seed-*-election-safety.scn
kept=$1
prints "kept $kept"
equal "$(tail -n 1 "$kept")" 'expect no violation' 'the last line'
expect 1 vote-once replay scenarios
exits 0 replay scenarios --node hosted:raft
exits 0 fmt --check scenarios
printf '%s\n' 'mode manual' 'deliver n1 -> n2' 'expect violation vote-once' >impossible.scn
expect 0 'warning: the test passes on raft' keep impossible.scn -o other/
expect 0 ' skipped, ' replay other/impossible.scn
expect 0 '1 passed' replay other/impossible.scn

# A scenario with a corrupt sector keeps the setting without which a correct node would fail it.
exits 1 run --node hosted:RC02 --nodes 3 --profile crashy --steps 400 --set file-corruption=on --seeds 1..5000 --out corrupt
exits 0 keep corrupt/*.scn -o corrupt.scn
has corrupt.scn 'set file-corruption'
exits 1 replay corrupt.scn
exits 0 replay corrupt.scn --node hosted:raft

# No file is overwritten, and none gets a name that a replay of its directory would miss.
exits 0 keep "$finding"
echo '# A comment of the user.' >>"$kept"
rejects 'choose another name with -o' keep "$finding"
has "$kept" 'A comment of the user'
rejects 'ends in .scn' keep "$finding" -o vote.txt
rejects 'No such file' keep missing.scn
rejects 'not a directory' keep found
: >file
expect 5 'file' keep "$finding" -o file/vote.scn

# A saved run is shrunk first.
exits 0 keep "${finding%.scn}.run" -o run.scn
exits 1 replay run.scn
exits 0 replay run.scn --node hosted:raft

# A failed expectation stays, and so does the failure of an impossible action.
printf '%s\n' 'mode manual' 'expect leader n1' >unmet.scn
expect 0 'it fails until the bug is fixed' keep unmet.scn -o other
command_exits 0 cmp unmet.scn other/unmet.scn

# The test of a library does not name it, and never runs on the default node instead.
# keeps NAME CODE - NAME.patch is a bug of the naive node, whose finding has that exit code.
build_node naive correct.so
keeps() {
    build_node "$1"
    exits "$2" run --node "./$1.so" --nodes 3 --out "$1"
    expect 0 "replay $1.scn --node ./$1.so" keep "$1"/*.scn -o "$1.scn"
    lacks "$1.scn" "node ./$1.so"
    exits "$2" replay "$1.scn" --node "./$1.so"
    expect 0 '1 passed, 0 failed (' replay "$1.scn" --node ./correct.so
    expect 2 'names no node; add --node' replay "$1.scn"
}
keeps crash 1
keeps stall 3

# After the fix, the actions of a saved run are kept.
cp correct.so crash.so
expect 0 'right only if the bug is fixed' keep crash/*.run -o late.scn
has late.scn 'expect no violation'

build_node hang
exits 1 run --node ./hang.so --hang-after 1 --out hang
rejects 'a hang has no scenario' keep hang/*.run

# A failed conformance test can be kept, too.
exits 3 check-node hosted:E03
matches out '^      keep: .* keep raftsim-out/check-.*\.scn$'
expect 0 'it fails until the bug is fixed' keep "$(sed -n 's/^      keep: .* keep //p' out | head -n 1)" -o conformance.scn

# Several findings are kept at once, even after one that cannot be.
set -- raftsim-out/check-*.scn
cp "$1" second.scn
rejects "expected a directory for 2 findings" keep "$1" second.scn -o both.scn
expect 2 'missing.scn' keep "$1" missing.scn second.scn -o several/
prints "kept several/${1##*/}" "kept several/second.scn"
finish
