#!/bin/sh
# library_reports.sh RAFTSIM - an HTML report compares a run with the core only if its node is a mutant of the core, and --play
# refuses shared libraries. The browser test checks where such a report opens.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
reference='"role":"reference"'

edit "$root/examples/minimal/minimal.c" forgetful.c 's/disk->vote/0/'
library forgetful.c forgetful.so
exits 1 run --node ./forgetful.so --nodes 3 --steps 300 --seeds 1..5000 --out node
has node/*.html '"role":"shrunk"'
lacks node/*.html "$reference"

store store.so
export COMPLAINT=full
exits 1 run --machine ./store.so --nodes 1 --out machine
lacks machine/*.html "$reference"

exits 1 run --node mutant:P01 --machine kv --nodes 3 --out mutant
has mutant/*.html "$reference"

printf 'cluster 3\nnode n2 ./forgetful.so\nmode manual\n\ntimeout n1\n' >mixed.scn
for file in node/*.run node/*.scn machine/*.run machine/*.scn mixed.scn; do
    expect 2 'from a shared library' report --play "$file" -o play.html
    [ ! -e play.html ] || fail "$file has a page"
done
finish
