# printing.sh - runs code in the node of printing_node.c, and on the real kernel. Source it after tests/threads/lib.sh.
# shellcheck shell=sh disable=SC2154
printf '%s\n' 'cluster 1' 'run 5s' >printing.scn

# simulate NODE [SCENARIO] - replays a scenario, which passes, and writes the node's output to the file `simulated`.
simulate() {
    exits 0 replay "${2:-printing.scn}" --node "$1" --trace --format json
    query '.[].log[]?' >simulated
}

# behaves_as_on_linux NAME COMPILER ARGUMENT... - the arguments define exercise(), which prints the same in a program and in a node.
# A program for another processor runs under $emulator.
behaves_as_on_linux() {
    _name=$1
    shift
    ${CC:-cc} -c -fPIC -I"$root/include" "$nodes/printing_node.c" -o node.o && ${CC:-cc} -c -DAS_PROGRAM "$nodes/printing_node.c" -o main.o
    { "$@" -shared node.o -o "$_name.so" && "$@" main.o -o "$_name"; } || fail "$_name does not build"
    mkdir "$_name.d"
    (cd "$_name.d" && TZ=UTC LC_ALL=C ${emulator:-} "../$_name") >real || fail "$_name fails on the real kernel"
    has real finished
    simulate "./$_name.so"
    diff real simulated >difference || { fail "$_name prints other results in the simulator"; head -n 20 difference >&2; }
}
