#!/bin/sh
# build_scripts.sh RAFTSIM - the scripts that generate sources accept any path, and fail if they cannot read an input.
# shellcheck disable=SC2119,SC2317 # mask reads its input, and the loop calls the functions.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

mkdir plain
printf '%s\n' head @style@ body @script@ end >plain/page.html
echo style >plain/a.css
echo script >plain/a.js
cp "$root"/fuzz/mutants/C01-*.patch plain/a.patch
cp -R plain 'my [src] 2'

page() { "$root/reports/page_template.sh" "$1/page.html" "$1/a.css" "$1/$2.js" >"$1/out.c"; }
build_id() { "$root/sim/build_id.sh" "$1/out.c" log 1.0 "$1/a.css" "$1/$2.js"; }
mutants() { "$root/fuzz/mutants/table.sh" "$1/out.c" "$1/$2.patch"; }

for script in page build_id mutants; do
    command_exits 0 $script plain a
    command_exits 0 $script 'my [src] 2' a
    command_exits 0 cmp plain/out.c 'my [src] 2/out.c'
    if $script plain missing 2>err; then fail "$script succeeds without its input"; fi
done

# shellcheck source=tests/support/lib.sh disable=SC2016
equal "$(. "$root/tests/support/lib.sh" && export ROOT='/my [src] 2' && echo "$ROOT/a: 12 steps" | mask)" '$ROOT/a: # steps' 'the masked path'
command_exits 0 "$root/tests/install/finding.sh" "$raftsim"
finish
