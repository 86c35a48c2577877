#!/bin/sh
# store.sh BUILD FOLDER/NAME - the state machine builds against an installed raftsim alone, by the lines in its head, and every
# check holds; and a mistake in it is found by the first campaign. FULL=1 runs the whole campaigns, and more mistakes.
set -eu
examples=$(dirname "$(realpath "$0")")
build=$(realpath "$1") name=${2#*/} source=$examples/$2.c
[ "$name" != sqlite ] || pkg-config --exists sqlite3 || { echo "skipped: libsqlite3-dev is missing"; exit 77; }
[ "$name" != blobs ] || echo '#include <leveldb/c.h>' | cc -E - >/dev/null 2>&1 || { echo "skipped: libleveldb-dev is missing"; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
meson install -C "$build" --no-rebuild --tags devel,runtime --destdir "$work/root" >"$work/log" 2>&1 ||
    { cat "$work/log"; exit 1; }

# What a user's system has by itself.
PATH=$(dirname "$(find "$work/root" -name raftsim -type f -perm -u+x)"):$PATH
include=$(dirname "$(dirname "$(find "$work/root" -name machine.h ! -path "*/share/*")")")
export PATH CPATH="$include"

cp "${source%/*}"/* "$work"
cd "$work"
sed -n 's/^ \*     \(headers=.*\|cc .*\|raftsim .*\)/\1/p' "$name.c" >lines
[ "$(wc -l <lines)" -eq 4 ]
if [ -z "${FULL:-}" ]; then
    case $name in
    # The conformance tests are slow with a real database. tests/threads has stores of its own for them.
    sqlite | blobs) sed -i -e '/^raftsim check-machine/d' -e 's/--seeds [0-9.]*/--seeds 1..8/' lines ;;
    *) sed -i 's/^raftsim run .*/& --seeds 1..50/' lines ;;
    esac
fi
sh -e ./lines >out || { cat out; exit 1; }

# mistake TEXT BUG [OPTION]... - the first campaign finds the bug of tests/NAME_BUG.patch, and the finding says this.
mistake() {
    text=$1 patch=$examples/tests/${name}_$2.patch
    shift 2
    patch --quiet --force --fuzz=1 --input="$patch" --output=wrong.c "$name.c"
    sed -n "s/$name\.c/wrong.c/; s/lib$name/libwrong/; 1,2p" lines | sh -e
    if raftsim run --machine ./libwrong.so "$@" >out 2>&1; then echo "FAILED: $patch: nothing is found"; exit 1; fi
    grep -q "$text" out || { echo "FAILED: $patch: does not say $text"; head -n 9 out; exit 1; }
    case $* in
    *--no-shrink*) ;;
    *)
        raftsim replay raftsim-out/*.scn >replayed || true
        grep -q '^FAIL .*: reproduced the ' replayed || { cat replayed; exit 1; }
        mv raftsim-out/*.scn shrunk.scn
        ;;
    esac
    rm -r raftsim-out
}
set --
case $name in
queue) mistake '^violation machine-' keeps_first ;;
leases)
    mistake 'but the model with' one_too_few --model ./libmodel.so
    raftsim run --machine ./libwrong.so --seeds 1..30 >out # All replicas make the same mistake.
    mistake 'propose .*renew' ignores_renewal --model ./libmodel.so
    mistake 'a call of time()' reads_clock
    ;;
blobs)
    if [ -n "${FULL:-}" ]; then
        mistake 'store power-loss' unsynced
    else # tests/threads/storage_engines.sh finds that mistake too.
        set -- --steps 250 --no-shrink
    fi
    mistake 'n. recovered' unsynced_directories --profile crashy --seeds 1..1000 "$@"
    ;;
sqlite)
    cc -Wall -Wextra -Werror test.c sqlite.c -lsqlite3 -o unit
    ./unit
    raftsim replay killed-rollback.scn killed-rollback-strict.scn --node raft --machine ./libsqlite.so
    [ -n "${FULL:-}" ] || set -- --nodes 1 --steps 250 # A small run is quick to shrink.
    mistake 'store power-loss' unsynced "$@"
    [ -n "${FULL:-}" ] || exit 0
    sed -n '2s/$/ -DWAL/; s/libsqlite/libwal/; p' lines | sh -e >out || { cat out; exit 1; }
    mistake 'at the limit of 256 open files' leaks_files
    mistake '^violation machine-' random_value
    mistake 'a call of gettimeofday()' reads_clock
    mistake 'store power-loss' unsynced_wal
    mistake 'interrupt n. store' late_index
    # One node shows that, without membership changes or other faults.
    if grep -v '#.*\|^title\|^kept' shrunk.scn | grep 'n[2-9]\|undo [0-9][0-9]'; then echo "FAILED: the scenario is not minimal"; exit 1; fi
    ;;
esac
echo "$name holds, and its mistakes are found"
