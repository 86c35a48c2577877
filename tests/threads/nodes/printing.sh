# printing.sh - runs code in the node of printing_node.c, and on the real kernel. Source it after tests/threads/lib.sh.
# shellcheck shell=sh disable=SC2154
printf '%s\n' 'cluster 1' 'run 5s' >printing.scn

# simulate NODE [SCENARIO] - replays a scenario, which passes, and writes the node's output to the file `simulated`.
simulate() {
    exits 0 replay "${2:-printing.scn}" --node "$1" --trace --format json
    query '.[].log[]?' >simulated
}

# prints_the_same NAME - the program NAME, in an empty directory, prints the same as the node NAME.so.
prints_the_same() {
    mkdir "$1.d"
    (cd "$1.d" && TZ=UTC LC_ALL=C "../$1") >real || fail "$1 fails on the real kernel"
    has real finished
    simulate "./$1.so"
    sed -i '/^sync_file_range() makes nothing durable$/d' simulated # The runtime adds this line to the trace.
    diff real simulated >difference || { fail "$1 prints other results in the simulator"; head -n 20 difference >&2; }
}

# behaves_as_on_linux NAME COMPILER ARGUMENT... - the arguments define exercise(), which prints the same in a program and in a node.
behaves_as_on_linux() {
    _name=$1 _linker=$2
    shift 2
    ${CC:-cc} -c -fPIC -I"$root/include" "$nodes/printing_node.c" -o node.o && ${CC:-cc} -c -DAS_PROGRAM "$nodes/printing_node.c" -o main.o
    { $_linker "$@" -shared node.o -o "$_name.so" && $_linker "$@" main.o -o "$_name"; } || fail "$_name does not build"
    prints_the_same "$_name"
}
