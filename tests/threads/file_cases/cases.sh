# cases.sh - the tests of files and memory mappings that the modes for threads, goroutines and Java's threads share.
#
# Each mode has an interpreter, which takes statements from the variable STATEMENTS, and runs those after the Nth `kill` in its Nth
# restart. It counts its starts in the file s. Mappings have names of one letter, and positions and sizes count pages. A page is filled
# with one letter, and `load` and `read` print its first and last byte. The statements about names and those with `try` print whether they succeed.
#
#   map MAPPING PAGE COUNT FILE r|rw|private    store MAPPING PAGE LETTER    last MAPPING PAGE LETTER    load MAPPING PAGE
#   unmap MAPPING PAGE COUNT    msync MAPPING PAGE COUNT    size FILE COUNT    empty FILE    write FILE PAGE LETTER    read FILE PAGE
#   append FILE 0 LETTER    length FILE    sync FILE    mkdir NAME    remove NAME    rename NAME NAME    link NAME NAME    list DIRECTORY
#   hold NAME    sync-held    try-sync FILE    try-sync-held    send    kill
#
# Java has no interface for these, nor for unmapping a part:
#
#   remap MAPPING OLD_COUNT NEW_COUNT    protect MAPPING PAGE COUNT r|rw    discard MAPPING PAGE COUNT    allocate FILE COUNT
#
# Only the kernel in C has these:
#
#   sync-disk    try-syncfs-held
#
# Linux decides the output of a file of statements, unless it has a scenario in lines after `>`, and its output in lines after `=`.
# shellcheck shell=sh disable=SC2154
cases=$root/tests/threads/file_cases

# statements TEXT - selects the statements, which semicolons may separate.
statements() {
    STATEMENTS=$(printf '%s\n' "$1" | grep '^[a-z]' | sed 's/; /\n/g')
    export STATEMENTS
}

# on_linux PROGRAM - restarts the program after each kill, and writes its output to the file `expected`. Sets $status.
on_linux() {
    rm -rf linux.d && mkdir linux.d && : >expected
    status=137
    while [ $status -eq 137 ]; do
        status=0
        (cd linux.d && "../$1"; exit) >>expected 2>linux.err || status=$?
    done
}

# in_node CODE NODE SCENARIO - writes the node's output to the file `simulated`. In the scenario, `continue` runs the next statements.
in_node() {
    printf '%s\n' 'cluster 2' 'mode manual' "$3" | sed 's/; /\n/g; s/continue/timer n1\nsettle/g' >cases.scn
    exits "$1" replay cases.scn --node "$2" --trace
    cat out err | grep -oE '= [a-z][-a-z0-9/ ]*: [A-Za-z0-9. ]*' >simulated
}

# compare_with_linux PROGRAM NODE NAME
compare_with_linux() {
    statements "$(cat "$cases/$3.txt")"
    on_linux "$1"
    if [ $status -ne 0 ] || [ ! -s expected ]; then fail "$3.txt fails on Linux: $(cat linux.err)"; fi
    in_node 0 "$2" "$(echo continue && echo "$STATEMENTS" | sed -n 's/^kill$/crash n1 keep 1000; restart n1; continue/p')"
    diff expected simulated >&2 || fail "the output of $3.txt differs from that on Linux"
}

# compare_with_file NODE NAME
compare_with_file() {
    statements "$(cat "$cases/$2.txt")"
    in_node 0 "$1" "$(sed -n 's/^> //p' "$cases/$2.txt")"
    grep '^= ' "$cases/$2.txt" | diff - simulated >&2 || fail "the output of $2.txt differs"
}

# check_files PROGRAM NODE - runs the cases for all modes.
check_files() {
    compare_with_linux "$1" "$2" files
    compare_with_file "$2" crashes
    compare_with_file "$2" settings
    compare_with_file "$2" failed_syncs
}

# check_system_calls PROGRAM NODE - runs the cases that Java cannot express.
check_system_calls() {
    compare_with_linux "$1" "$2" system_calls
    compare_with_file "$2" split_mappings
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
}
