#!/bin/sh
# docs_installed.sh RAFTSIM - an installed copy finds its files, and the links of its manual resolve.
# tests/install/package.sh runs the commands of the manual.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

share=$(realpath .)/usr/share/raftsim
command_exits 0 "$root/tools/meson/install_data.py" "$share"
mkdir usr/bin && cp "$raftsim" usr/bin/raftsim
raftsim=$work/usr/bin/raftsim

find "$share" -name '*.md' -exec python3 -B "$root/tests/docs/links.py" {} + || fail "the installed manual has broken links"

exits 0 list paths
prints "manual     $share/docs" "scenarios  $share/scenarios" "examples   $share/examples" "headers    $share/include"
finish
