#!/bin/sh
# render.sh RAFTSIM - rewrites the pictures of this directory. Each shows a page as raftsim has written it, in Chromium.
set -eu
raftsim=$(realpath "$1")
here=$(dirname "$(realpath "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# capture NAME WIDTH,HEIGHT PAGE
capture() {
    chromium --headless --no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking \
        --disable-component-update --disable-sync --hide-scrollbars \
        --user-data-dir="$work/profile" --virtual-time-budget=5000 --window-size="$2" --screenshot="$here/$1.png" "file://$work/$3"
}

# This is the campaign of the README.
"$raftsim" new-node c mine >/dev/null
cd mine
sed -i '/if (term_at(n, index) != n->term) return/d' node.c
cc -shared -fPIC -Iinclude node.c -o libnode.so
"$raftsim" run --node ./libnode.so --quiet || [ $? -eq 1 ]
cd ..
capture failure 1400,900 mine/raftsim-out/*.html

# n12 commits a command that none of the other 62 nodes has.
{
    printf '%s\n' 'cluster 63' 'mode manual' 'timeout n12' settle
    seq -f 'propose n12 "x=%g"' 10
    printf '%s\n' settle 'isolate n12' 'propose n12 "old"' 'timeout n14' settle
    seq -f 'propose n14 "y=%g"' 15
    printf '%s\n' settle heal 'read n14 r1' 'deliver n14 -> n12 append'
} >large.scn
"$raftsim" report large.scn --node hosted:C12
capture large-cluster 1400,900 large.html

# The third run in the report of a mutant is that of the correct node.
"$raftsim" run --node mutant:R01 --nodes 3 --profile crashy --check state-machine-safety --quiet || [ $? -eq 1 ]
capture side-by-side 1800,900 "$(echo raftsim-out/*.html)#beside=2"

"$raftsim" report "$here/../../scenarios" -o gallery
capture gallery 1440,800 gallery/index.html
