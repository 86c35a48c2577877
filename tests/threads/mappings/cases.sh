# cases.sh - the tests of memory mappings that the threaded mode and the goroutine mode share. Each mode has an interpreter for the
# statements of cases.txt, which it takes from the variable MAPPINGS. It runs those after the Nth `kill` in its Nth restart.
# shellcheck shell=sh disable=SC2154

# statements TEXT - selects the statements, which semicolons may separate.
statements() {
    MAPPINGS=$(printf '%s\n' "$1" | tr ';' '\n' | sed -e 's/^ *//' -e '/^#/d' -e '/^$/d')
    export MAPPINGS
}

# on_linux PROGRAM - restarts the program after each SIGKILL, and writes its output to the file `linux`. Sets $status.
on_linux() {
    rm -rf linux.d && mkdir linux.d && : >linux
    status=137
    while [ $status -eq 137 ]; do
        status=0
        (cd linux.d && "../$1"; exit) >>linux 2>linux.err || status=$?
    done
}

# in_node CODE NODE STATEMENT... - replays the scenario, and writes the node's output to the file `simulated`.
in_node() {
    _code=$1 _node=$2
    shift 2
    printf '%s\n' 'cluster 2' 'mode manual' "$@" >mappings.scn
    exits "$_code" replay mappings.scn --node "$_node" --trace
    cat out err | grep -oE '(load|read) [a-z] [0-9]+: ..' >simulated
}

# check_mappings PROGRAM NODE
check_mappings() {
    _kill='crash n1 keep 1000' _next=$(printf 'restart n1\ntimer n1')
    statements "$(cat "$root/tests/threads/mappings/cases.txt")"
    on_linux "$1"
    equal "$status $(tail -n 1 linux)" '0 read h 0: NN' "the end on Linux"
    in_node 0 "$2" 'timer n1' "$_kill" "$_next" "$_kill" "$_next"
    diff linux simulated >&2 || fail "the mappings differ from those of Linux"

    while IFS='|' read -r _signal _statements; do
        statements "size f 1; $_statements"
        on_linux "$1"
        [ $status -ne 0 ] || fail "Linux allows '$_statements'"
        in_node 1 "$2" 'timer n1'
        prints "$_signal" 'violation panic'
    done <<'END'
SIGSEGV|map a 0 1 f r; store a 0 A
SIGSEGV|map a 0 1 f rw; protect a 0 1 r; store a 0 A
SIGBUS|map a 0 2 f r; load a 1
END

    # A kill at any call finds the stores before that call, in whatever order their pages lie. The first write counts the restart.
    statements 'size f 2; size g 1; kill; map a 0 2 f rw; store a 1 A; store a 0 A; write g 0 A; store a 1 B; send; store a 0 B; send
        kill; read f 0; read f 1; read g 0'
    while IFS='|' read -r _point _expected; do
        in_node 0 "$2" 'timer n1' "$_kill" 'restart n1' "crash n1 before $_point keep 1000" 'timer n1' "$_next"
        equal "$(cut -d ' ' -f 4 simulated | xargs)" "$_expected" "the pages after a kill before $_point"
    done <<'END'
save nth 2|.. .. ..
save nth 3|AA AA ..
send nth 1|AA BB AA
send nth 2|BB BB AA
END
    in_node 0 "$2" 'timer n1' "$_kill" 'restart n1' 'tear n1 write in progress from sector 2' 'crash n1 before save nth 2 keep 1000' \
        'timer n1' "$_next"
    equal "$(cut -d ' ' -f 4 simulated | xargs)" '.. .. ..' "the pages after a kill within a write"
}
