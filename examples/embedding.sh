#!/bin/sh
# embedding.sh BUILD SOURCE - servers in C and C++ build against the core outside of this project: as it is installed, and as
# a subproject that meson fetches with git. Each way brings the limit of the log that the library has. The versions
# that an installed raftsim tells are the same.
set -eu
build=$(realpath "$1") source=$(realpath "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/server" "$work/raftsim"
cd "$work/server"
cp "$source/raft/example.c" server.c
cat >server.cc <<'END'
#include "storage.h"

int main() {
    static struct raft_snapshot first;
    static struct raft raft;
    static struct raft_effects effects;
    first.members.voters = 1 << 1;
    raft_config config = {};
    config.self = 1;
    config.batch_max = config.patience = 1;
    config.window = config.chunk_max = 1;
    raft_durable disk = {};
    disk.snapshot = &first;
    raft_init(&raft, &config, &disk, &effects);
    raft_event timeout = {};
    timeout.type = RAFT_TIMEOUT;
    raft_step(&raft, &timeout, &effects);
    static struct raft_storage storage;
    static struct raft_stored stored;
    struct raft_data files[RAFT_STORAGE_FILES] = {};
    if (raft_storage_load(&storage, files, &stored) != RAFT_STORAGE_LOST) return 1;
    return raft.term == 1 ? 0 : 1;
}
END

meson install -C "$build" --no-rebuild --tags devel,runtime --destdir "$work/root" >"$work/log" 2>&1 ||
    { cat "$work/log"; exit 1; }
PKG_CONFIG_LIBDIR=$(dirname "$(find "$work/root" -name raftsim-raft.pc)")
PKG_CONFIG_SYSROOT_DIR=$work/root
export PKG_CONFIG_LIBDIR PKG_CONFIG_SYSROOT_DIR
# shellcheck disable=SC2046 # words
{
    cc -Wall -Wextra -Werror server.c $(pkg-config --cflags --libs raftsim-raft) -o installed
    cc -Wall -Wextra -Werror "$source/examples/server/server.c" $(pkg-config --cflags --libs raftsim-raft) -o processes
    c++ -Wall -Wextra -Werror server.cc $(pkg-config --cflags --libs raftsim-raft) -o installed++
}
./installed && ./installed++

version=$(pkg-config --modversion raftsim-raft)
[ "$(pkg-config --modversion raftsim)" = "$version" ]
"$(find "$work/root" -name raftsim -type f -perm -u+x)" --version | grep -F "raftsim $version ("
if sed -n 's/^## \[\([0-9.]*\)\].*/\1/p' "$source/CHANGELOG.md" | head -n 1 | grep -vxF "$version"; then
    echo "FAILED: the newest release of the changelog is not $version"
    exit 1
fi

# The subproject is what the work tree holds now.
cp -R "$source/meson.build" "$source/meson_options.txt" "$source/raft" "$work/raftsim"
git() { command git -c user.name=test -c user.email=test@localhost -c init.defaultBranch=main "$@"; }
git -C "$work/raftsim" init --quiet
git -C "$work/raftsim" add .
git -C "$work/raftsim" commit --quiet --message=test
mkdir subprojects
cat >subprojects/raftsim.wrap <<END
[wrap-git]
url = file://$work/raftsim
revision = main
depth = 1

[provide]
dependency_names = raftsim-raft
END
cat >meson.build <<'END'
project('server', 'c', 'cpp')
raft = dependency('raftsim-raft', default_options: 'raft_log_max=32')
test('c', executable('server', 'server.c', dependencies: raft))
test('c++', executable('server++', 'server.cc', dependencies: raft))
END
unset PKG_CONFIG_LIBDIR PKG_CONFIG_SYSROOT_DIR
{ meson setup build --wrap-mode=forcefallback && meson test -C build; } >"$work/log" 2>&1 || { cat "$work/log"; exit 1; }
echo "servers build against raftsim-raft $version"
