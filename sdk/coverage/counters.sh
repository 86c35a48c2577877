# counters.sh - functions that build a node in Go or Rust with counters, for line_coverage.sh and the adapters.
#
# KIND is `lines` for a report of line coverage, `fuzz` for the fuzzer, or empty for no counters. The code that counts is that of the
# node's own packages or crates, those in local directories, and the library LIBRARY, but never that of the SDK.
#
# A list of sources has three fields in each line, between tabs: the prefix of the files in a coverage profile, their directory, and
# the name that reports give it.
# shellcheck shell=sh

# go_sources LIBRARY TAGS - prints the list of sources for the package in the current directory.
go_sources() {
    _is_local='{{if not .DepOnly}}1{{else if .Module}}{{if or .Module.Main (and .Module.Replace (not .Module.Replace.Version))}}1{{end}}{{end}}'
    _packages=$(go list -deps -tags "$2" -f "{{if not .Standard}}{{.ImportPath}} 0$_is_local {{.Dir}}{{end}}" .) || return
    printf '%s\n' "$_packages" | while read -r _package _local _directory; do
        case $_local,$_package/ in
        *,raftsim/*) ;;
        01,* | *,"$1"/*) printf '%s\t%s\t%s\n' "$_package" "$(realpath -- "$_directory")" "$_package" ;;
        esac
    done
}

# go_build_with KIND SOURCES TAGS COMMAND... - runs the command, which takes the flags of `go build` at its end. SOURCES is the output of
# go_sources. Only the mode `atomic` lets a running program write its counters.
go_build_with() {
    _kind=$1 _packages=$(printf '%s\n' "$2" | cut -f 1) _tags=$3
    shift 3
    case $_kind in
    lines) "$@" -tags "$_tags,raftsim_coverage" -cover -covermode=atomic -coverpkg "$(printf '%s\n' "$_packages" | paste -s -d ,)" ;;
    fuzz)
        for _package in $_packages; do set -- "$@" "-gcflags=$_package=-d=libfuzzer"; done
        "$@" -tags "$_tags,raftsim_fuzz"
        ;;
    *) "$@" -tags "$_tags" ;;
    esac
}

# cargo_use_counters KIND - exports the variables with which later commands of cargo add the counters. An explicit target keeps them out
# of build scripts and macros.
#
# With relocation, the line counters live in a mapped file, which the workers of a campaign inherit. They are therefore complete even if a
# worker crashes. LLVM derives most counts from the differences of others, so no update may be lost.
cargo_use_counters() {
    case $1 in
    lines) set -- -Cinstrument-coverage -Cllvm-args=-runtime-counter-relocation -Cllvm-args=-instrprof-atomic-counter-update-all ;;
    fuzz) set -- -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=3 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
        -Cllvm-args=-sanitizer-coverage-pc-table ;;
    *) return 0 ;;
    esac
    CARGO_BUILD_TARGET=$(rustc -vV | sed -n 's/^host: //p')
    export CARGO_BUILD_TARGET RUSTFLAGS="${RUSTFLAGS:-} $*"
}

# cargo_sources LIBRARY MESSAGES - prints the list of sources, from the file with the JSON messages of `cargo build`.
cargo_sources() {
    _crate=$(printf '%s\n' "$1" | tr - _)
    grep '"reason":"compiler-artifact"' "$2" | grep -vE '"kind":\["(custom-build|proc-macro)"|"name":"raftsim"' |
        grep -F -e path+file:// -e "\"name\":\"$1\"" -e "\"name\":\"$_crate\"" |
        sed -nE 's/.*"name":"([^"]*)","src_path":"(([^"\\]|\\.)*)\/[^"/]*".*/\2\t\2\t\1/p' | sed 's/\\\(.\)/\1/g' | sort -u
}
