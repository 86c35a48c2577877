#!/bin/sh
# line_coverage.sh RAFTSIM OUT ADAPTER CHECKOUT LIBRARY [OPTION]... - the implementation of `raftsim line-coverage`. It builds a node with
# line counters, runs a campaign with the options, and writes its report to OUT/line-coverage. ADAPTER, CHECKOUT and LIBRARY may be empty.
# The exit status is that of the campaign, unless the build or the report fails.
set -eu
here=$(dirname "$(realpath "$0")")
# shellcheck source=sdk/coverage/counters.sh
. "$here/counters.sh"
raftsim=$1 report=$2/line-coverage adapter=$3 checkout=$4 library=$5
shift 5

stop() {
    printf 'raftsim: %s\n' "$2" | tr -c '\n -~\200-\377' '?' >&2
    exit "$1"
}

# ---- building: each function sets $node, and writes $work/sources ----

build_adapter() {
    node=$("$here/../../adapters/scripts/build.sh" "$adapter" ${checkout:+--path "$checkout"} --lines) || exit
    cp "$node.d/sources" "$work"
}

build_go() {
    node=$report/node.so
    [ ! -t 2 ] || echo 'building the node with line counters' >&2
    go_sources "$library" '' >"$work/sources" || stop 5 "the build failed"
    if go list -deps . | grep -qx raftsim/goroutines; then set -- go run raftsim/cmd/buildnode -o "$work/node.so" --
    else set -- go build -buildmode=c-shared -o "$work/node.so"
    fi
    go_build_with lines "$(cat "$work/sources")" '' "$@" || stop 5 "the build failed"
    mv -f "$work/node.so" "$node"
}

build_rust() {
    node=$report/node.so
    cargo_use_counters lines
    cargo build --lib --message-format=json-render-diagnostics >"$work/messages" || stop 5 "the build failed"
    cargo_sources "$library" "$work/messages" >"$work/sources"
    # The package is built after its dependencies.
    built=$(sed -nE '/"cdylib"/s/.*"filenames":\[.*"(\/([^"\\]|\\.)*\.so)".*/\1/p' "$work/messages" | tail -n 1 | sed 's/\\\(.\)/\1/g')
    [ -f "$built" ] || stop 2 'the package needs crate-type = ["cdylib"] in the [lib] of its Cargo.toml'
    cp -f "$built" "$node"
}

# ---- profiles: each function prints lines with a file, a range of its lines, and their count ----

go_ranges() {
    set -- "$work"/counters/covcounters.*
    [ -f "$1" ] || stop 3 "no worker has written its counters; the copy of the SDK needs the file line_counters.go of $(realpath "$here/../go/raftsim")"
    go tool covdata textfmt -i "$work/counters" -o "$report/profile.txt" || stop 5 "go tool covdata cannot read the counters"
    sed -nE 's/^(.*):([0-9]+)\.[0-9]+,([0-9]+)\.[0-9]+ [1-9][0-9]* ([0-9]+)$/\1\t\2\t\3\t\4/p' "$report/profile.txt"
}

# llvm_tools - prints each llvm-profdata that may understand rustc's profiles: first that of rustup, and then the newest.
llvm_tools() {
    printf '%s\n' "$(rustc --print target-libdir)/../bin/llvm-profdata" llvm-profdata
    seq -f 'llvm-profdata-%g' 40 -1 14
}

# merge_directly FILE..., merge_converted FILE... - each merges raw profiles into $work/profdata.
# shellcheck disable=SC2317 # They are called through a variable.
merge_directly() { "$profdata" merge -o "$work/profdata" "$@"; }
# shellcheck disable=SC2317
merge_converted() {
    _copies=$(mktemp -d -p "$work") && python3 "$here/older_profile.py" "$_copies" "$@" && merge_directly "$_copies"/*
}

# find_llvm_tools - sets $profdata, $cov and $merge to tools that can read the counters of a trivial program. That takes a second, whereas
# the build and the campaign can take minutes.
find_llvm_tools() {
    echo 'fn main() {}' | rustc -Cinstrument-coverage -o "$work/probe" - || stop 5 "rustc cannot build a program with line counters"
    LLVM_PROFILE_FILE=$work/probe.profraw "$work/probe"
    llvm_tools >"$work/tools"
    for merge in merge_directly merge_converted; do
        while IFS= read -r profdata; do
            cov=${profdata%llvm-profdata*}llvm-cov${profdata##*llvm-profdata}
            { command -v "$profdata" && $merge "$work/probe.profraw"; } >/dev/null 2>&1 || continue
            if "$cov" export -format=lcov -instr-profile "$work/profdata" "$work/probe" >/dev/null 2>&1; then return; fi
        done <"$work/tools"
    done
    stop 2 "no llvm-profdata and llvm-cov can read the counters; run 'rustup component add llvm-tools', or install those of \
$(rustc -vV | sed -n 's/^LLVM version: \([0-9]*\).*/LLVM \1/p')"
}

rust_ranges() {
    $merge "$work"/counters/*.profraw || stop 5 "$profdata cannot read the counters"
    "$cov" export -format=lcov -instr-profile "$work/profdata" "$node" >"$report/lcov.info" || stop 5 "$cov cannot read the counters"
    awk -F '[:,]' -v OFS='\t' '/^SF:/ { file = substr($0, 4) } /^DA:/ { print file, $2, $2, $3 }' "$report/lcov.info"
}

# ---- the command ----

# check_old FILE PATTERN - stops unless that file of the report is missing or empty, or its first line matches the pattern.
check_old() {
    [ -e "$report/$1" ] || return 0
    if [ -f "$report/$1" ] && { [ ! -s "$report/$1" ] || head -n 1 "$report/$1" | LC_ALL=C grep -aqE "$2"; }; then return 0; fi
    stop 2 "--out: cannot replace $report/$1: it is not part of a report of line coverage; delete it, or choose another directory"
}

[ -n "$adapter" ] || [ -f Cargo.toml ] || [ -f go.mod ] ||
    stop 2 "this directory has neither go.mod nor Cargo.toml; run the command in the project of a node, or name an adapter"
mkdir -p "$report" 2>/dev/null || stop 2 "--out: cannot create $report"
check_old unreached.txt '^.+\.[a-z]+(-[0-9]+-|:[0-9]+:)'
check_old profile.txt '^mode: (set|count|atomic)$'
check_old lcov.info '^SF:'
check_old node.so "^$(printf '\177')ELF"
rm -f "$report/unreached.txt" "$report/profile.txt" "$report/lcov.info"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT PIPE TERM
mkdir "$work/counters"
project=${adapter:+$here/../../adapters/${adapter%%@*}}
# Without rustc, the build names what is missing.
if [ -f "${project:-.}/Cargo.toml" ] && command -v rustc >/dev/null; then find_llvm_tools; fi
if [ -n "$adapter" ]; then build_adapter; elif [ -f Cargo.toml ]; then build_rust; else build_go; fi
if [ -n "$library" ] && ! cut -f 3 "$work/sources" | sed 's|$|/|' | grep -qF -e "$library/" -e "$(printf '%s/\n' "$library" | tr - _)"; then
    stop 2 "--library '$library': the node uses no such Go package or crate"
fi

code=0
GOCOVERDIR=$work/counters LLVM_PROFILE_FILE=$work/counters/%p%c.profraw "$raftsim" run --node "$node" --keep-going --no-shrink "$@" || code=$?
case $code in 0 | 1 | 3) ;; *) exit $code ;; esac

if ls "$work"/counters/*.profraw >/dev/null 2>&1; then rust_ranges; else go_ranges; fi >"$work/ranges"
for option; do [ "$option" != --format=json ] || exec >&2; done
UNREACHED=$report/unreached.txt awk -F '\t' -f "$here/report.awk" "$work/sources" "$work/ranges"
exit $code
