# build_lib.sh - sourced by each NAME/build.sh, whose arguments it reads: OUTPUT [--version VERSION | --path DIR].
# A variant (layout.sh) may have both options.
#
#   $output    the absolute path of the node. A node with more files keeps them in $output.d, and finds them relative to itself,
#              because `raftsim adapters build` moves both. The line "# output: program" in build.sh declares a node for the pipe.
#   $version   the release, without a v; empty for the pinned one  $path   the absolute path of the library's checkout; or empty
#   $here      the adapter's directory, which may be read-only     $root   the checkout or installation, with include/ and sdk/
#   $work      an empty directory that is removed afterwards       $cache  a place for downloads and objects; not created yet
#   $counters  the kind of counters (sdk/coverage/counters.sh), which go_build and cargo_build add
# shellcheck shell=sh disable=SC2034
set -eu
here=$(dirname "$(realpath "$0")")
root=$(realpath "$here/../..")
cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/raftsim/${here##*/}
version='' path='' counters=${RAFTSIM_COUNTERS:-}
case $#,${2:-},${4:-} in
1,,) ;;
5,--version,--path) version=$3 && path=$(realpath -e -- "$5") || exit 2 ;;
3,--version,) case $3 in v[0-9]*) version=${3#v} ;; *) version=$3 ;; esac ;;
3,--path,) path=$(realpath -e -- "$3") || exit 2 ;;
*) echo "usage: $0 OUTPUT [--version VERSION | --path DIR]" >&2 && exit 2 ;;
esac
output=$(realpath -s -- "$1")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT PIPE TERM # An interrupted raftsim no longer reads the messages.

# unsupported LINE - refuses a version, a checkout or a toolchain.
unsupported() {
    printf '%s\n' "$1" >&2
    exit 3
}

# require_full_version - refuses a version such as 0.7, for a library whose releases have three numbers.
require_full_version() {
    case $version in *.*.*) ;; [0-9]*) unsupported "${here##*/} needs a version with three numbers, not $version" ;; esac
}

# go_module DIR - prints the path of the module in that directory, or nothing. Go allows quotes, a comment, and CRLF.
go_module() { sed -n 's|^[[:space:]]*module[[:space:]"]*\([^[:space:]"]*\).*|\1|p' "$1/go.mod" 2>/dev/null || true; }

# keep_sources LIST - keeps that list of sources for a report of line coverage. The current directory is a copy of the adapter's.
keep_sources() {
    [ "$counters" = lines ] || return 0
    mkdir -p "$output.d"
    printf '%s\n' "$1" | COPY=$(pwd -P) HERE=$here awk -F '\t' -v OFS='\t' '
        index($2 "/", ENVIRON["COPY"] "/") == 1 { $2 = ENVIRON["HERE"] substr($2, length(ENVIRON["COPY"]) + 1) } 1' >"$output.d/sources"
}

# go_build LIBRARY TAGS COMMAND... - builds the current directory with the command, which takes the flags of `go build` at its end.
# LIBRARY is the import path of the library.
go_build() {
    # shellcheck source=sdk/coverage/counters.sh
    . "$root/sdk/coverage/counters.sh"
    _sources=''
    [ -z "$counters" ] || _sources=$(go_sources "$1" "$2")
    keep_sources "$_sources"
    shift
    go_build_with "$counters" "$_sources" "$@"
}

# copy_files FROM TO PATH... - copies these paths below the directory FROM into the directory TO. The copies are writable, and replace
# links by their targets. The output of earlier builds is left out. A pipe would hide the failure to read a file.
copy_files() {
    _from=$1 _to=$2
    shift 2
    tar -C "$_from" -c -h --mode=u+w --exclude=target --exclude=__pycache__ -f "$work/files.tar" "$@"
    mkdir -p "$_to"
    tar -C "$_to" -x -f "$work/files.tar"
}

# copy_project PATH... - copies the adapter, and these paths below $root such as sdk/go, into $work with the same layout. It then
# enters the copy of the adapter.
copy_project() {
    copy_files "$root" "$work" "adapters/${here##*/}" "$@"
    cd "$work/adapters/${here##*/}"
}
