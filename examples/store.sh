#!/bin/sh
# store.sh BUILD FOLDER/NAME - the state machine builds against an installed raftsim alone, by the lines in its head, and every
# check holds; and a mistake in it is found by the first campaign. FULL=1 runs the whole campaigns, and more mistakes.
set -eu
build=$(realpath "$1") name=${2#*/} source=$(dirname "$(realpath "$0")")/$2.c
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

# mistake TEXT SCRIPT [OPTION]... - the first campaign finds it, and the finding says this.
mistake() {
    text=$1 script=$2
    shift 2
    sed "$script" "$name.c" >wrong.c
    if cmp -s wrong.c "$name.c"; then echo "FAILED: $script changes nothing"; exit 1; fi
    sed -n "s/$name\.c/wrong.c/; s/lib$name/libwrong/; 1,2p" lines | sh -e
    if raftsim run --machine ./libwrong.so "$@" >out 2>&1; then echo "FAILED: $script: nothing is found"; exit 1; fi
    grep -q "$text" out || { echo "FAILED: $script: does not say $text"; head -n 9 out; exit 1; }
    case $* in
    *--no-shrink*) ;;
    *)
        raftsim replay raftsim-out/*.scn >replayed || { cat replayed; exit 1; }
        mv raftsim-out/*.scn shrunk.scn
        ;;
    esac
    rm -r raftsim-out
}
set --
case $name in
queue) mistake '^violation machine-' '/(1) \*\/$/d' ;;
leases)
    mistake 'but the model with' 's/s->count < LEASES_MAX/s->count < LEASES_MAX - 1/' --model ./libmodel.so
    raftsim run --machine ./libwrong.so --seeds 1..30 >out # All replicas make the same mistake.
    mistake 'propose .*renew' '/l->end_ms = s->now_ms/d' --model ./libmodel.so
    mistake 'a call of time()' 's/c->time_us . 1000/1000 * time(NULL)/; s/^#include <string.h>/#include <time.h>\n&/'
    ;;
blobs)
    if [ -n "${FULL:-}" ]; then
        mistake 'store power-loss' 's/set_sync(writing, 1)/set_sync(writing, 0)/'
    else # tests/threads/storage_engines.sh finds that mistake too.
        set -- --steps 250 --no-shrink
    fi
    mistake 'n. recovered' 's/sync_directory("db");/NULL; return NULL;/' --profile crashy --seeds 1..1000 "$@"
    ;;
sqlite)
    cc -Wall -Wextra -Werror test.c sqlite.c -lsqlite3 -o unit
    ./unit
    raftsim replay killed-rollback.scn killed-rollback-strict.scn --node raft --machine ./libsqlite.so
    [ -n "${FULL:-}" ] || set -- --nodes 1 --steps 250 # A small run is quick to shrink.
    mistake 'store power-loss' 's/synchronous = FULL/synchronous = OFF/' "$@"
    [ -n "${FULL:-}" ] || exit 0
    sed -n '2s/$/ -DWAL/; s/libsqlite/libwal/; p' lines | sh -e >out || { cat out; exit 1; }
    mistake 'at the limit of 256 open files' 's/^    char verdict.*/&\nwhile (host->open(host, "leak", MACHINE_CREATE) > 0) continue;/'
    mistake '^violation machine-' "s/('%c', %u, %u.5)/('%c', %u, %u + random() %% 2)/"
    mistake 'a call of gettimeofday()' "s/('%c', %u, %u.5)/('%c', %u, %u || datetime('now'))/"
    mistake 'store power-loss' 's/synchronous = FULL/synchronous = OFF/; s/^#ifdef WAL/#if 1/'
    mistake 'interrupt n. store' 's/"UPDATE raft SET applied = %llu; COMMIT"/"COMMIT; UPDATE raft SET applied = %llu"/'
    # One node shows that, without membership changes or other faults.
    if grep -v '#.*\|^title' shrunk.scn | grep 'n[2-9]\|undo [0-9][0-9]'; then echo "FAILED: the scenario is not minimal"; exit 1; fi
    ;;
esac
echo "$name holds, and its mistakes are found"
