#!/bin/sh
# storage_engines.sh RAFTSIM - the system's LevelDB, RocksDB, SQLite, LMDB, Berkeley DB and, in the full run, WiredTiger run
# unchanged in a threaded state machine. Each passes, repeats its runs down to the bytes of its files, and fails without its syncs.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
for header in leveldb/c.h rocksdb/c.h sqlite3.h lmdb.h db.h $(is_full && echo wiredtiger.h); do
    echo "#include <$header>" | ${CC:-cc} -E - >/dev/null 2>&1 || skip "$header is not installed"
done

mkdir correct
cp "$root/examples/leveldb/blobs.c" "$root/examples/sqlite/sqlite.c" "$nodes"/*_store.[ch] correct
apply_patch engines --directory=correct
for kind in printing unsynced; do cp -R correct $kind && apply_patch engines_$kind --directory=$kind; done
# RocksDB has the C interface of LevelDB, under its own name.
for kind in correct printing unsynced; do sed s/leveldb/rocksdb/g $kind/blobs.c >$kind/rocksdb.c; done

# checksums SEEDS - prints those of the files after each command.
checksums() {
    exits 0 run --machine ./printing.so --seeds "$1" --steps "$steps" -j 1
    grep '^files ' err
}

# engine NAME SEEDS FULL_SEEDS SOURCE [OPTION]
engine() {
    name=$1 steps=400 repeated=$2 compared=2
    if is_full; then steps=250..2000 repeated=10 compared=6; fi
    library "correct/$4" store.so ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    exits 0 run --machine ./store.so --seeds "1..$repeated" --steps "$steps" --check-determinism
    if is_full; then exits 0 run --machine ./store.so --seeds "$((repeated + 1))..$3"; fi

    library "printing/$4" printing.so -include "$nodes/file_checksum.h" ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    checksums "1..$compared" >together
    { checksums "1..$((compared / 2))" && checksums "$((compared / 2 + 1))..$compared"; } >apart
    [ "$(sort -u together | wc -l)" -gt 10 ] || fail "$name: too few checksums"
    cmp together apart || fail "$name: the files depend on the process"

    library "unsynced/$4" unsynced.so ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    search 200 '(.signature | startswith("machine-state/")) and (.fields.event | contains("a power loss"))' \
        --machine ./unsynced.so --steps "$steps" --profile crashy
}

engine leveldb 4 200 blobs.c
engine rocksdb 2 30 rocksdb.c
engine sqlite3 3 60 sqlite.c -DWAL
engine lmdb 4 150 lmdb_store.c
engine db 3 100 berkeley_store.c
# Its threads spin without any call, and raftsim can suspend such a thread only on x86-64.
if is_full && [ "$(uname -m)" = x86_64 ]; then engine wiredtiger 0 20 wiredtiger_store.c; fi
finish
