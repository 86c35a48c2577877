#!/bin/sh
# own_libraries.sh RAFTSIM - the mutants and dialects are found where an installation has them, and a missing one is an error
# that names it. The program exports nothing that could replace a function of a user's library.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
build=$(dirname "$raftsim")
libraries=$(realpath .)/usr/libexec/raftsim
mkdir -p usr/bin "$libraries/mutants"
cp "$raftsim" usr/bin
raftsim=$work/usr/bin/raftsim

# The correct core and the list of mutants are parts of the program.
exits 0 run --node hosted:raft --seeds 1..2
exits 0 list mutants
prints mutant:P01
rejects "mutants/P01.so: No such file or directory" run --node hosted:P01
rejects "mutants/P01.so: No such file or directory" detect --mutants P01
rejects "dialects/dialects.so: No such file or directory" run --node hosted:raft+forwards
rejects "dialects/dialects.so: No such file or directory" list dialects
echo damaged >"$libraries/mutants/P01.so"
rejects "mutants/P01.so: " run --node mutant:P01

cp "$build/fuzz/mutants/P01.so" "$libraries/mutants"
ln -s "$build/fuzz/dialects" "$libraries"
for node in mutant:P01 hosted:P01 hosted:P01+forwards; do
    exits 1 run --node $node --check vote-once --no-shrink -j 1
    prints "injected bug: "
done

# A library that needed a symbol of the program would not have been loaded.
equal "$(nm -D --defined-only "$raftsim" | grep -E ' (raft|host|node|file_disk|text)_|raftsim_')" '' 'the exported symbols'
finish
