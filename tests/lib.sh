# lib.sh - shared by all shell tests. A test gets the program as its first argument, sources this file, makes its assertions
# in an empty directory that is removed afterwards, and ends with `finish`. A failed assertion does not stop the test.
#
# Each script in a directory of tests/ is one test (tools/meson/glob.sh). Lines in its header say when it runs:
#   "# suite: all"        only in `./dev test --all`      "# also: tiny"        also with a log of 16 entries
#   "# suite: full"       only in `.ci/run --full`       "# also: sanitizers"  also in the build with sanitizers
#
# Variables: $raftsim (the program), $root (the checkout), $data (tests/data), $work (the current directory).
# The functions prefix their own variables with an underscore, because sh has no local ones.
# shellcheck shell=sh disable=SC2034
set -u
[ $# -eq 0 ] || raftsim=$(realpath "$1")
root=$(dirname "$(realpath "$0")")
_nodes=$root/nodes
while [ ! -f "$root/meson_options.txt" ] && [ "$root" != / ]; do root=$(dirname "$root"); done
data=$root/tests/data
_scratch=$(mktemp -d) || exit 1
work=$_scratch/work
mkdir "$work" && cd "$work" || exit 1
unset GITHUB_ACTIONS GITHUB_STEP_SUMMARY NO_COLOR

# ---- the verdict ----

# cleanup - a test that starts servers redefines this function to stop them.
cleanup() { :; }

# A failure outweighs any exit status, including that of a skip.
_leave() {
    _status=$?
    [ -z "${pid:-}" ] || kill -KILL "$pid" 2>/dev/null
    cleanup
    [ ! -e "$_scratch/failed" ] || _status=1
    rm -rf "$_scratch"
    exit "$_status"
}
trap _leave EXIT
trap 'exit 1' HUP INT TERM

# fail REASON - records the failure in a file, so that it also counts in a pipeline or a subshell.
fail() {
    printf 'FAILED: %s\n' "$*" >&2
    : >"$_scratch/failed"
}

skip() {
    printf 'skipped: %s\n' "$*"
    exit 77
}

# require TOOL... - skips the whole test unless all tools are installed.
require() {
    for _tool; do
        command -v "$_tool" >/dev/null || skip "$_tool is not installed"
        [ "$_tool" != python3 ] || _skip_python_shim
    done
}

# The shim of a version manager such as pyenv takes longer to start than Python itself.
_skip_python_shim() {
    case $(command -v python3) in */shims/*) ;; *) return 0 ;; esac
    _python=$(python3 -c 'import os, sys; print(os.path.dirname(sys.executable))')
    # A directory such as /usr/bin keeps its place, or it would hide the selected Go and Rust.
    case :$PATH: in *:"$_python":*) ;; *) PATH=$_python:$PATH ;; esac
}

# is_full - succeeds in `.ci/run --full`, and with FULL=1. It guards larger campaigns, and variations of what the test already shows.
is_full() { [ -n "${FULL:-}" ]; }

finish() {
    [ -e "$_scratch/failed" ] || echo passed
    exit 0
}

# ---- assertions about a command; its output stays in the files `out` and `err` ----

# command_exits CODE COMMAND...
command_exits() {
    _code=$1 _status=0
    shift
    "$@" >out 2>err </dev/null || _status=$?
    [ "$_status" -eq "$_code" ] || { fail "$*: exit $_status, not $_code"; tail -n 5 out err >&2; }
}

# prints TEXT... - the last command printed each text, on either stream.
prints() {
    for _text; do
        grep -qF -e "$_text" out err || { fail "the output lacks '$_text'"; tail -n 5 out err >&2; }
    done
}

# exits CODE ARGUMENT... - runs raftsim.
exits() {
    _code=$1
    shift
    command_exits "$_code" "$raftsim" "$@"
}

# expect CODE TEXT ARGUMENT... - raftsim exits with the code and prints the text.
expect() {
    _code=$1 _text=$2
    shift 2
    exits "$_code" "$@"
    grep -qF -e "$_text" out err || { fail "raftsim $*: does not print '$_text'"; tail -n 5 out err >&2; }
}

# rejects TEXT ARGUMENT... - raftsim exits with 2, and prints only one line, with the text, on standard error.
rejects() {
    expect 2 "$@"
    shift
    if [ "$(wc -l <err)" -ne 1 ] || [ -s out ]; then fail "raftsim $*: prints more than one line of error"; fi
}

# expect_json CODE CONDITION ARGUMENT... - with --format json, raftsim exits with the code and its records meet the condition.
expect_json() {
    _code=$1 _condition=$2
    shift 2
    exits "$_code" "$@" --format json
    holds "$_condition" || fail "in the output of raftsim $*"
}

# still_fails ARGUMENT... - a replay of these saved scenarios fails, and the run of each has reproduced its finding.
still_fails() {
    _status=0
    "$raftsim" replay "$@" >out 2>err </dev/null || _status=$?
    case $_status in 1 | 3) ;; *) fail "raftsim replay $*: exit $_status, not 1 or 3" ;; esac
    if ! grep -q '^FAIL  ' out || grep -E '^(pass|skip|FAIL)  ' out | grep -qv '^FAIL  .*: reproduced the '; then
        fail "raftsim replay $*: a finding is not reproduced"
        tail -n 5 out err >&2
    fi
}

# all_checks - prints the value of --check that names every check. An early warning then gives status 1, without a search for its harm.
all_checks() { "$raftsim" list checks | cut -d ' ' -f 1 | paste -sd ,; }

# search LAST CONDITION OPTION... - some finding of the seeds up to LAST meets the jq condition. The seeds run in growing batches, with
# --keep-going, with all checks named and without shrinking, until one does. Its seed is then $seed, and its record is the only one in `out`.
search() {
    _last=$1 _condition=$2 _first=1
    shift 2
    case " $* " in *" --check "*) ;; *) set -- --check "$(all_checks)" "$@" ;; esac
    while [ $_first -le "$_last" ]; do
        _end=$((2 * _first + 8 < _last ? 2 * _first + 8 : _last))
        "$raftsim" run "$@" --seeds "$_first..$_end" --keep-going --no-shrink --format json >batch.json 2>err </dev/null
        query "first(findings[] | select($_condition))" batch.json >out
        seed=$(query 'finding.seed // empty')
        [ -z "$seed" ] || return 0
        _first=$((_end + 1))
    done
    fail "raftsim run $*: no finding in $_last seeds meets: $_condition"
    tail -n 3 err >&2
}

# ---- assertions about values and files ----

# equal ACTUAL EXPECTED SUBJECT
equal() { [ "$1" = "$2" ] || fail "$3: '$1' instead of '$2'"; }

# has FILE TEXT, lacks FILE TEXT, matches FILE EXTENDED_REGEX, is_empty FILE
has() { grep -qF -e "$2" "$1" || fail "$1 lacks '$2'"; }
lacks() { if [ ! -f "$1" ] || grep -qF -e "$2" "$1"; then fail "$1 is missing or contains '$2'"; fi; }
matches() { grep -qE -e "$2" "$1" || { fail "no line of $1 matches '$2'"; tail -n 5 "$1" >&2; }; }
is_empty() { [ ! -s "$1" ] || fail "$1 is not empty: $(head -n 3 "$1")"; }

# query FILTER [FILE] - applies a jq filter to the array of all records in the file (default: out). The filter may use
# `records(TYPE)` and `findings`, which are arrays, and `finding` and `summary`, which are the first such records.
query() {
    jq -rcs 'def records(t): map(select(.type == t)); def findings: records("finding"); def finding: findings[0];
        def summary: records("summary")[0]; '"$1" "${2:-out}"
}

# holds CONDITION [FILE] - the filter yields exactly one value, true.
holds() {
    [ "$(query "$@")" = true ] && return
    fail "${2:-out} does not meet: $1"
    tail -n 3 "${2:-out}" | cut -c 1-600 >&2
    return 1
}

# valid_junit FILE - validates the file against the schema. The test must require xmllint.
valid_junit() { xmllint --noout --schema "$data/junit.xsd" "$1" 2>xmllint.log || fail "$1: $(cat xmllint.log)"; }

# ---- background processes ----

# wait_for COMMAND... - polls until the command succeeds. The test ends if that takes more than a minute.
wait_for() {
    _deadline=$(($(date +%s) + 60))
    until "$@"; do
        [ "$(date +%s)" -lt "$_deadline" ] || { fail "timed out waiting for: $*"; exit 1; }
        sleep 0.05
    done
}

# start COMMAND... - runs the command in the background as process $pid, with the outputs background.out and background.err.
start() {
    "$@" >background.out 2>background.err </dev/null &
    pid=$!
}

# ends_with CODE - waits for the process of `start`, and moves its output to `out` and `err`.
ends_with() {
    _status=0
    wait "$pid" 2>/dev/null || _status=$?
    pid=
    mv background.out out && mv background.err err
    [ "$_status" -eq "$1" ] || { fail "background process: exit $_status, not $1"; tail -n 5 out err >&2; }
}

# children PID - prints the ids of the child processes, and fails if there is none. It omits the one that removes raftsim's temporary
# directory, which blocks all signals. So does a worker while it starts a program, and a test may have stopped it just then.
children() {
    grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | xargs -r grep -LsPz '(?s)\nState:\t[^T].*\nSigBlk:\tf' | cut -d / -f 3 | grep .
}

# ---- nodes and state machines ----

# quick_go_builds - without -trimpath, Go's build cache misses in each new directory. Debug information takes half the time of a link.
quick_go_builds() { export GOFLAGS="${GOFLAGS:-} -trimpath -ldflags=-w"; }

# let_nodes_write - nodes may change real files, in which some test nodes keep notes across processes.
let_nodes_write() {
    cc -shared -fPIC "$data/other_landlock.c" -o "$_scratch/other_landlock.so" || fail "other_landlock.so does not build"
    export LD_PRELOAD="$_scratch/other_landlock.so"
}

# without_shrinking - writes the program $work/without-shrinking, a raftsim for the variable RAFTSIM of a project's own test. Its
# campaigns do not search for the harm of an early warning either.
without_shrinking() {
    # shellcheck disable=SC2016 # The script expands them.
    printf '#!/bin/sh\n[ "$1" != run ] || set -- "$@" --no-shrink --check %s\nexec "%s" "$@"\n' "$(all_checks)" "$raftsim" \
        >"$work/without-shrinking"
    chmod +x "$work/without-shrinking"
}

# library SOURCE OUTPUT OPTION... - builds a node or a state machine.
library() {
    _source=$1 _output=$2
    shift 2
    ${CC:-cc} -shared -fPIC -O1 -w -I"$root/include" "$@" "$_source" -o "$_output" || fail "$_output does not build"
}

# build_node NAME [OUTPUT [CFLAG]...] - builds the node of that file (tests/README.md), by default as NAME.so. The file is in the directory
# `nodes` beside the script, or in tests/data/nodes.
build_node() {
    [ $# -gt 1 ] || set -- "$1" "$1.so"
    _skip_python_shim
    PYTHONPATH=$root/tests python3 -m support.nodes "$_nodes" "$@" || fail "$2 does not build"
}

# apply_patch NAME [OPTION]... - applies NAME.patch of that directory `nodes`, with the options of patch, for a node that the script builds.
apply_patch() {
    _patch=$_nodes/$1.patch
    shift
    patch --quiet --force --fuzz=1 --no-backup-if-mismatch --strip=1 --input="$_patch" "$@" || fail "$_patch does not apply"
}

# edit SOURCE OUTPUT SCRIPT... - copies a data file through sed. Each script must change it, so that none goes stale unnoticed.
edit() {
    _output=$2
    cp "$1" "$_output" || fail "cannot copy $1"
    shift 2
    for _script; do
        sed -i.before -e "$_script" "$_output"
        ! cmp -s "$_output.before" "$_output" || fail "'$_script' does not change $_output"
        rm -f "$_output.before"
    done
}

# ---- documentation ----

# check_pages PAGE - runs the commands of a page or of a group of pages (tests/docs/commands.py).
check_pages() { "$root/tests/docs/docs.sh" "$raftsim" "$1" || fail "tests/docs/docs.sh RAFTSIM --rewrite PAGE updates shown output"; }

# passes_cookbook NODE - the node passes each test of the cookbook in the manual.
passes_cookbook() {
    mkdir -p "$work/cookbook"
    (cd "$work/cookbook" && awk '/^## / { is_in = $2 == "Cookbook" } /^```/ { file = $2; next } is_in && file { print >file }' "$root/scenarios/README.md")
    expect 0 '10 passed, 0 failed' replay --node "$1" -j 1 "$work/cookbook"
}
