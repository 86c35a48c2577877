#!/bin/sh
# build.sh NAME[@VERSION] [--path DIR] [--fuzz | --lines] - the implementation of `raftsim adapters build`. It builds
# build/adapters/NAME[@VERSION].so below the current directory, where the scenarios of the findings look for it, and prints that path.
# A program has no suffix. A node with counters for the fuzzer or for line coverage has the suffix .fuzz.so or .lines.so.
# Exit status: 2 for invalid arguments or a missing dependency, 3 for an unsupported version, 5 if the build fails.
set -eu
# shellcheck source=adapters/scripts/layout.sh
. "$(dirname "$(realpath "$0")")/layout.sh"
adapters=$(realpath "$(dirname "$(realpath "$0")")/..")

stop() {
    printf 'raftsim: %s\n' "$2" | tr -c '\n -~\200-\377' '?' >&2
    exit "$1"
}

case $#,${2:-},${4:-} in
1,, | 3,--path,) counters='' ;;
2,--fuzz, | 2,--lines,) counters=${2#--} && set -- "$1" ;;
4,--path,--fuzz | 4,--path,--lines) counters=${4#--} && set -- "$1" "$2" "$3" ;;
*) stop 2 "usage: $0 NAME[@VERSION] [--path DIR] [--fuzz | --lines]" ;;
esac
export RAFTSIM_COUNTERS="$counters"
target=$1 name=${1%%@*} checkout=''
shift
is_adapter "$adapters" "$name" || stop 2 "unknown adapter '$name': expected $(adapter_names "$adapters" | paste -s -d , | sed 's/,/, /g')"
if [ $# -gt 0 ]; then
    [ -d "$2" ] || stop 2 "--path '$2': not a directory"
    checkout=$(realpath -- "$2")
    set -- --path "$checkout"
fi
if [ "$target" != "$name" ]; then
    version=${target#*@}
    is_version "$version" || stop 2 "invalid version '$version': expected a release, as in $name@1.2.3"
    [ $# -eq 0 ] || is_variant "$adapters/$name" "$version" || stop 2 "--path builds the version in that directory: remove '@$version'"
    set -- --version "$version" "$@"
fi
[ -z "$counters" ] || can_have_counters "$adapters/$name" || stop 2 "cannot add counters to $name: only adapters in Go and Rust can have them"
missing=$(missing_needs "$adapters/$name" "$checkout")
[ -z "$missing" ] || stop 2 "$name needs $missing"

# The build goes to a directory beside its destination, and the node is renamed last, so it is either complete or absent.
node=$target${counters:+.$counters}$(node_suffix "$adapters/$name")
# An earlier build has left a library, or a node with its directory. Anything else there belongs to the user.
old=build/adapters/$node
if [ -e "$old" ]; then
    { [ -f "$old" ] && { [ -d "$old.d" ] || [ ! -s "$old" ] || [ "$(head -c 4 "$old" | tr -d '\0')" = "$(printf '\177ELF')" ]; }; } ||
        stop 2 "cannot replace $old: it is not a node that raftsim has built; move or delete it"
elif [ -e "$old.d" ]; then
    stop 2 "cannot replace $old.d: its node $old is missing; move or delete it"
fi
stage='' group=''
trap '[ -z "$group" ] || kill -TERM "-$group" 2>/dev/null || true; [ -z "$stage" ] || rm -rf "$stage"' EXIT
trap 'exit 130' HUP INT PIPE TERM # An interrupted raftsim no longer reads the messages.
stage=$(mkdir -p build/adapters 2>/dev/null && mktemp -d build/adapters/.partial-XXXXXX 2>/dev/null) ||
    stop 5 "cannot write to build/adapters in $PWD"

# A shell runs its traps only between commands, or during `wait`. The build therefore runs in the background, in a process group that
# this script stops when it exits. After SIGKILL it cannot, so a member of the group watches for that.
# shellcheck disable=SC2016 # The inner shell expands these.
setsid sh -c '{ while kill -0 "$0"; do sleep 0.2; done; rm -rf "$1"; kill -TERM 0; } >/dev/null 2>&1 & shift; exec "$@"' \
    $$ "$stage" "$adapters/$name/build.sh" "$PWD/$stage/$node" "$@" >&2 &
group=$! code=0
wait "$group" || code=$?
[ $code -ne 3 ] || exit 3 # The adapter has printed the reason.
if [ $code -ne 0 ] || [ ! -s "$stage/$node" ]; then stop 5 "the build of $target failed"; fi

trap '' HUP INT TERM
if [ -d "$stage/$node.d" ]; then
    rm -rf "build/adapters/$node" "build/adapters/$node.d"
    mv "$stage/$node.d" build/adapters
fi
mv -f "$stage/$node" build/adapters
echo "build/adapters/$node"
