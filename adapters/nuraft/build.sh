#!/bin/sh
# build.sh OUTPUT [--path PREFIX] - links the adapter with the NuRaft that is installed in PREFIX, or in the directory that this
# variable names. It prefers the static library, which is faster.
# prefix: NURAFT_PREFIX
# shellcheck source=adapters/scripts/build_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/build_lib.sh"
[ -z "$version" ] || unsupported "NuRaft is in no registry: install version $version, and pass --path PREFIX instead"
prefix=${path:-${NURAFT_PREFIX:-}}
[ -n "$prefix" ] || unsupported "the adapter needs an installed NuRaft: pass --path PREFIX, or set NURAFT_PREFIX"
[ -f "$prefix/include/libnuraft/nuraft.hxx" ] || unsupported "NuRaft is not installed in $prefix: it lacks include/libnuraft/nuraft.hxx"
prefix=$(realpath -- "$prefix")

if [ -f "$prefix/lib/libnuraft.a" ]; then
    set -- "$prefix/lib/libnuraft.a" -static-libstdc++ -static-libgcc -Wl,--gc-sections
elif [ -f "$prefix/lib/libnuraft.so" ]; then
    set -- "-L$prefix/lib" -Xlinker -rpath -Xlinker "$prefix/lib" -lnuraft
    # Without asio, the library's launcher still imports asio_service. Nothing calls it, so any address satisfies the loader.
    for symbol in $(nm -D --undefined-only --format=posix "$prefix/lib/libnuraft.so" | grep -o '^_ZN6nuraft12asio_service[^ ]*'); do
        set -- "$@" "-Wl,--defsym=$symbol=raftsim_threaded"
    done
else
    unsupported "NuRaft is not installed in $prefix: it lacks lib/libnuraft.a and lib/libnuraft.so"
fi
c++ -std=c++23 -fvisibility=hidden -O2 -g1 -Wall -Wextra -fPIC -pthread "-I$root/include" "-I$root/sdk/c/include" "-I$root/sdk/cpp/include" \
    -isystem "$prefix/include" -c "$here/node.cpp" -o "$work/node.o"
c++ -shared -pthread "$work/node.o" "$@" -o "$output"
