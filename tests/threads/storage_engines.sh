#!/bin/sh
# storage_engines.sh RAFTSIM - the system's LevelDB, RocksDB, SQLite, LMDB, Berkeley DB and, in the full run, WiredTiger run
# unchanged in a threaded state machine. Each passes, repeats its runs down to the bytes of its files, and fails without its syncs.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
for header in leveldb/c.h rocksdb/c.h sqlite3.h lmdb.h db.h $(is_full && echo wiredtiger.h); do
    echo "#include <$header>" | ${CC:-cc} -E - >/dev/null 2>&1 || skip "$header is not installed"
done

cp "$root/examples/leveldb/blobs.c" leveldb.c
edit leveldb.c rocksdb.c 's/leveldb/rocksdb/g'
# SQLite uses its own VFS for Unix here, and with a write-ahead log also its shared memory.
edit "$root/examples/sqlite/sqlite.c" sqlite3.c 's/^#include "vfs.h"/#include <raftsim\/threaded.h>\nTHREADED_LIBRARY;/' \
    's/vfs_open_database(host, /sqlite3_open(/' 's/PRAGMA locking_mode = EXCLUSIVE; //'
cp "$nodes/lmdb_store.c" lmdb.c
for store in berkeley:db wiredtiger:wiredtiger; do
    sed -e "/^#include \"keyed_store.h\"/{r $nodes/keyed_store.h" -e 'd;}' "$nodes/${store%:*}_store.c" >"${store#*:}.c"
done

# checksums SEEDS - prints those of the files after each command.
checksums() {
    exits 0 run --machine ./printing.so --seeds "$1" --steps "$steps" -j 1
    grep '^files ' err
}

# engine NAME SEEDS FULL_SEEDS SCRIPT_WITHOUT_SYNCS [OPTION]
engine() {
    name=$1 steps=400 repeated=$2 compared=2
    if is_full; then steps=250..2000 repeated=10 compared=6; fi
    library "$name.c" store.so ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    exits 0 run --machine ./store.so --seeds "1..$repeated" --steps "$steps" --check-determinism
    if is_full; then exits 0 run --machine ./store.so --seeds "$((repeated + 1))..$3"; fi

    edit "$name.c" printing.c 's/^    \.draw = draw,/& .invariant = print_checksum,/'
    library printing.c printing.so -include "$nodes/file_checksum.h" ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    checksums "1..$compared" >together
    { checksums "1..$((compared / 2))" && checksums "$((compared / 2 + 1))..$compared"; } >apart
    [ "$(sort -u together | wc -l)" -gt 10 ] || fail "$name: too few checksums"
    cmp together apart || fail "$name: the files depend on the process"

    edit "$name.c" unsynced.c "$4"
    library unsynced.c unsynced.so ${5:+"$5"} -Wl,--no-as-needed "-l$name"
    expect_json 1 'finding | (.signature | startswith("machine-state/")) and (.fields.event | contains("a power loss"))' \
        run --machine ./unsynced.so --seeds 1..100 --steps "$steps" --profile crashy --no-shrink
}

engine leveldb 4 200 's/set_sync(writing, 1)/set_sync(writing, 0)/'
engine rocksdb 2 30 's/set_sync(writing, 1)/set_sync(writing, 0)/'
engine sqlite3 3 60 's/synchronous = FULL/synchronous = OFF/' -DWAL
engine lmdb 4 150 's/path, MDB_NOSUBDIR/& | MDB_NOSYNC/'
engine db 3 100 's/DB_TXN_SYNC/DB_TXN_WRITE_NOSYNC/'
# Its threads spin without any call, and raftsim can suspend such a thread only on x86-64.
if is_full && [ "$(uname -m)" = x86_64 ]; then engine wiredtiger 0 20 '/for_each_log(sync_log)/d; s/method=fsync/method=none/'; fi
finish
