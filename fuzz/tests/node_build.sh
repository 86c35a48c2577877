#!/bin/sh
# node_build.sh RAFTSIM - the build id in a saved run covers exactly the sources on which the run depends: raft/ and sim/ for
# every node, and for a mutant its patch without the header.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
patch=$(echo "$root"/fuzz/mutants/P01-*.patch)

# build_of PATCH - prints the build id that table.sh gives to the mutant of that patch.
build_of() { sh "$root/fuzz/mutants/table.sh" out.c id.c "$1" && sed -n 's/^ *{"P01", .*, "\(1234-log[^"]*\)"},$/\1/p' out.c; }
printf 'const char build_id[] = "1234-log16";\n' >id.c
before=$(build_of "$patch")
case $before in 1234-log16-????????) ;; *) fail "the build of $patch is '$before'" ;; esac
edit "$patch" header 's/^title: .*/title: another title/'
equal "$(build_of header)" "$before" "the build after a change of the header"
edit "$patch" body '$ s/$/ /'
[ "$(build_of body)" != "$before" ] || fail "another patch has the same build"

# The id of the program covers no patch. The saved run of a mutant has that id and the hash of its patch.
core=$("$raftsim" --version | sed -n 's/.*(build \(.*\))$/\1/p')
[ -n "$core" ] || fail "--version prints no build"
exits 1 run --node mutant:P01 --seeds 1..50 --no-shrink --out .
gzip -dc ./*.run >plain
build=$(sed -n 's/^build //p' plain)
case $build in "$core"-????????) ;; *) fail "the saved run of a mutant has the build '$build'" ;; esac
exits 1 replay plain
is_empty err
edit plain other "s/^build .*/build $core-00000000/"
exits 1 replay other
has err "build $core-00000000"
has err "$build"
finish
