#!/bin/sh
# node_build.sh RAFTSIM - the build id in a saved run covers exactly the sources on which the run depends: raft/ and sim/ for
# every node, and for a mutant its patch without the header.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
patch=$(echo "$root"/fuzz/mutants/P01-*.patch)

# hash_of PATCH - prints the hash that table.sh gives to the mutant of that patch.
hash_of() { sh "$root/fuzz/mutants/table.sh" out.c "$1" && sed -n 's/^ *{"P01", .*, "\([^"]*\)"},$/\1/p' out.c; }
before=$(hash_of "$patch")
case $before in ????????) ;; *) fail "the hash of $patch is '$before'" ;; esac
edit "$patch" header 's/^title: .*/title: another title/'
equal "$(hash_of header)" "$before" "the hash after a change of the header"
edit "$patch" body '$ s/$/ /'
[ "$(hash_of body)" != "$before" ] || fail "another patch has the same hash"

# The id of the program covers no patch. The saved run of a mutant has that id and the hash of its patch.
core=$("$raftsim" --version | sed -n 's/.*(build \(.*\))$/\1/p')
[ -n "$core" ] || fail "--version prints no build"
exits 1 run --node mutant:P01 --seeds 1..50 --no-shrink --out .
gzip -dc ./*.run >plain
build=$(sed -n 's/^build //p' plain)
equal "$build" "$core-$before" "the build in the saved run of a mutant"
exits 1 replay plain
is_empty err
edit plain other "s/^build .*/build $core-00000000/"
exits 1 replay other
has err "build $core-00000000"
has err "$build"
finish
