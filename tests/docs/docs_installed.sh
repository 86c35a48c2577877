#!/bin/sh
# docs_installed.sh RAFTSIM - an installed copy finds its files, and the links of its manual resolve.
# tests/install/package.sh runs the commands of the manual.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

share=$(realpath .)/usr/share/raftsim
command_exits 0 "$root/tools/install_data.py" "$share"
mkdir usr/bin && cp "$raftsim" usr/bin/raftsim
raftsim=$work/usr/bin/raftsim

find "$share" -name '*.md' -exec python3 -B "$root/tests/docs/links.py" {} + || fail "the installed manual has broken links"
lacks "$share/README.md" '$ build/raftsim'
lacks "$share/README.md" '$ ./dev'
has "$share/docs/reference/low-level-interface.md" "-I$share/include $share/examples/minimal/minimal.c"

exits 0 list paths
prints "manual     $share/docs" "scenarios  $share/scenarios" "examples   $share/examples" "headers    $share/include"

# A command finds a file below a directory with a space, and below one that has been moved.
names_header() { sh -c "$2; ls $(sed -n 's/^. cc .* -I\(.*\/include\) .*minimal.c.*/\1/p' "$1/docs/reference/low-level-interface.md")/raftsim/host.h" >/dev/null; }
command_exits 0 "$root/tools/install_data.py" "$work/my share"
names_header "my share" : || fail "a directory with a space is not quoted"
command_exits 0 "$root/tools/install_data.py" --relocatable "$share"
mv usr "my usr"
# shellcheck disable=SC2016 # The backquotes are Markdown.
setup=$(sed -n 's/.*first run `\(.*\)`\.$/\1/p' "my usr/share/raftsim/docs/reference/low-level-interface.md")
PATH="$work/my usr/bin:$PATH" names_header "my usr/share/raftsim" "$setup" || fail "the relocatable manual does not find its files"

finish
