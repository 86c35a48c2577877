#!/bin/sh
# test.sh RAFTSIM NODE - the findings are reproduced, those of 3.5.0 are fixed, and runs are deterministic. With FULL=1, a
# longer campaign passes, the bug of the watch also shows without raftsim, and 3.5.0 has its bugs, also as a checkout.
# suite: full
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
"$raftsim" replay "$here/findings/3.5.0" --node "$node" --expect pass
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..40 --no-shrink --check-determinism
$is_full || exit 0

campaign_passes 1..600
older_findings_reproduce

go -C "$here" build -o "$work/reproduce" ./reproduce
code=0
./reproduce || code=$?
[ $code -eq 1 ] || fail "the standalone reproduction exits with $code"

for directory in api client/pkg client/v2 client/v3 pkg raft server; do
    case $directory in client/v2) module=$directory@v2.305.0 ;; *) module=${directory%/v3}/v3@v3.5.0 ;; esac
    mkdir -p "my checkout/$directory"
    cp -R "$(go env GOMODCACHE)/go.etcd.io/etcd/$module/." "my checkout/$directory" && chmod -R u+w "my checkout"
done
reproduces "$("$here/../scripts/build.sh" etcd-server --path "my checkout")" "$here"/findings/3.5.0/*.scn
