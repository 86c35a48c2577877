# fake_host.sh - builds programs on the fake host. It needs $root and fail() of tests/lib.sh.
# shellcheck shell=sh disable=SC2154

# link_with_fake_host COMPILER OUTPUT ARGUMENT... - compiles the arguments, and links them with the fake host and its file system.
link_with_fake_host() {
    _compiler=$1 _output=$2
    shift 2
    set -- -D_GNU_SOURCE -I"$root/include" -I"$root/sdk/tests" -I"$root/sim" "$@"
    _base=$root/sim/base/common
    mkdir -p "$work/fake_host"
    # ccache serves only a command that compiles one file.
    for _file in "$root/sdk/tests/fake_host.c" "$root"/sim/node/files/*.c \
        "$_base/choice.c" "$_base/limit.c" "$_base/shortage.c" "$_base/text.c"; do
        ${CC:-cc} -c "$1" "$2" "$3" "$4" "$_file" -o "$work/fake_host/${_file##*/}.o" || fail "$_file does not compile"
    done
    # shellcheck disable=SC2086 # A compiler may have several words.
    $_compiler "$@" "$work"/fake_host/*.o -ldl -o "$_output" && return
    fail "$_output does not build"
    exit 1
}
