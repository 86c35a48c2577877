#!/bin/sh
# test.sh BUILD FOLDER - the example builds against an installed raftsim alone, outside the tree, by the lines in
# its head, and every check holds in seeds of all profiles. FULL=1 runs more seeds.
set -eu
build=$(realpath "$1") name=$2 seeds=500
source=$(dirname "$(realpath "$0")")/$name
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
meson install -C "$build" --no-rebuild --tags devel,runtime --destdir "$work/root" >"$work/log" 2>&1 ||
    { cat "$work/log"; exit 1; }

# What a user's system has by itself.
PATH=$(dirname "$(find "$work/root" -name raftsim -type f -perm -u+x)"):$PATH
export PATH

cp "$source"/*.[ch] "$work"
cd "$work"
sed -n 's/^ \*     \(headers=.*\|cc .*\|raftsim .*\)/\1/p' "$name.c" >lines
[ "$(wc -l <lines)" -eq 4 ]
if [ -z "${FULL:-}" ]; then
    seeds=40
    sed -i 's/^raftsim run .*/& --seeds 1..100/' lines
fi
sh -e ./lines >out || { cat out; exit 1; }
for profile in calm lossy split crashy swarm; do
    raftsim run --node "./lib$name.so" --profile $profile --seeds "1..$seeds" --nodes 1..7 >out || { cat out; exit 1; }
done
echo "the example $name is a Raft"
