#!/bin/sh
# campaign.sh RAFTSIM LIBRARY KNOWN SOURCE EDIT SIGNATURE - with the known-findings file KNOWN, 1,000 seeds pass with all checks
# enabled. The same command fails with SIGNATURE once the sed script EDIT has injected a bug into a copy of the adapter's SOURCE.
set -eu
raftsim=$1 library=$2 known=$3 source=$4 edit=$5 signature=$6
adapter=$(dirname "$source")

# campaign LIBRARY CODE - the command exits with that code.
campaign() {
    code=0
    "$raftsim" run --node "$1" --known "$known" --seeds 1..1000 --no-shrink >out 2>&1 || code=$?
    [ $code -eq "$2" ] || { cat out; echo "FAILED: $1: exit $code, not $2"; exit 1; }
}

campaign "$library" 0
grep -E '^[1-9][0-9]* passed, 0 failed, [1-9][0-9]* known ' out || { cat out; echo "FAILED: wrong totals"; exit 1; }

# The copy has the layout of a checkout, in which build.sh finds the headers and the SDKs.
mkdir -p injected/adapters
cp -r "$adapter" injected/adapters/copy
ln -s "$adapter/../../include" injected/include
ln -s "$adapter/../../sdk" injected/sdk
copy=injected/adapters/copy/$(basename "$source")
sed "$edit" "$source" >"$copy"
if cmp -s "$source" "$copy"; then
    echo "FAILED: the edit no longer applies to $source"
    exit 1
fi
injected/adapters/copy/build.sh ./injected.so
campaign ./injected.so 1
grep -F "$signature" out || { cat out; echo "FAILED: the new finding is not $signature"; exit 1; }
