# lib.sh - collects the digests of campaigns, and compares them with a golden file.
# shellcheck shell=sh
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
mode=${2:-}

# node DIRECTORY NAME - builds a node of another test.
node() { _nodes=$root/tests/$1 && build_node "$2"; }

# digest NODE SEEDS OPTION...
digest() {
    name=$1 seeds=$2
    shift 2
    exits 0 run --node "$name" --seeds "1..$seeds" "$@" -j 1 --format json
    echo "$name $seeds${*:+ $*}: $(query 'summary | "\(.steps) \(.digest)"')" >>"$work/digests"
}

# compare_with NAME - ends the test. With the argument --rewrite, it writes NAME.golden instead.
compare_with() {
    if [ "$mode" = --rewrite ]; then
        cp "$work/digests" "$root/tests/digests/$1.golden"
    else
        diff "$root/tests/digests/$1.golden" "$work/digests" || fail "the runs have changed"
    fi
    finish
}
