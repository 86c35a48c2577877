#!/bin/sh
# adapters_build.sh RAFTSIM - `raftsim adapters build` in an installed copy: versions, checkouts, programs, and each way to fail.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

share="$(realpath .)/my usr/share/raftsim"
command_exits 0 "$root/tools/meson/install_data.py" "$share"
mkdir "my usr/bin" "my checkout" && cp "$raftsim" "my usr/bin/raftsim"
raftsim="$work/my usr/bin/raftsim"

# sample NAME NEED - creates an adapter whose build.sh ends with the standard input.
sample() {
    mkdir "$share/adapters/$1"
    echo "$2" >"$share/adapters/$1/needs"
    # shellcheck disable=SC2016 # The script expands it.
    { printf '#!/bin/sh\n. "$(dirname "$0")/../scripts/build_lib.sh"\n' && cat; } >"$share/adapters/$1/build.sh"
    chmod +x "$share/adapters/$1/build.sh"
}
sample library sh=dash <<'END'
# variant: other
case $version in
0.1) unsupported "library 0.1 is not supported" ;;
fails) echo half >"$output" && exit 1 ;;
empty) exit 0 ;;
stopped) echo half >"$output" && kill -TERM $PPID && exit 0 ;;
module) go_module . && exit 1 ;;
slow) echo half >"$output" && sh -c 'echo "$$ $0" >started && exec sleep 100' "$work" ;;
esac
copy_project examples/minimal include
${CC:-cc} -shared -fPIC -I../../include ../../examples/minimal/minimal.c -o "$output"
echo "built version '$version' from '$path'"
END
sample program sh=dash <<'END'
# output: program
mkdir "$output.d" && echo "from '$path'" >"$output.d/$(basename "${path:-pinned}")" && echo program >"$output"
END
sample exotic "$(printf 'sh=dash\nno-such-compiler=exotic-cc\n/no/such/header.h=libexotic-dev')" </dev/null

expect 0 "next: raftsim adapters build library" adapters
prints "  not built; missing: exotic-cc libexotic-dev" "etcd-raft      $(sed -n '1s/^# //p' "$root/adapters/etcd-raft/README.md")"
prints "next: raftsim adapters build nuraft --path PREFIX"
expect 0 "built version '' from ''" adapters build library
equal "$(cat out)" build/adapters/library.so "the standard output"
expect 0 "built; next: raftsim run --node build/adapters/library.so" adapters
exits 0 run --node build/adapters/library.so --seeds 1..3
expect 0 "built version '1.2.0-rc.1' from ''" adapters build library@1.2.0-rc.1
expect 0 "built version 'other' from '$(realpath .)/my checkout'" adapters build library@other --path "my checkout"
expect 0 "built version '' from '$(realpath .)/my checkout'" adapters build library --path "my checkout"

# The files of a program replace those of its previous build.
exits 0 adapters build program
exits 0 adapters build program --path "my checkout"
equal "$(cat out)" build/adapters/program "the standard output"
equal "$(ls build/adapters/program.d)" "my checkout" "the files of the program"
mkdir "my usr/bin/adapters" && : >"my usr/bin/adapters/exotic.so"
expect 0 "built; next: raftsim run --node build/adapters/program" adapters
prints "built; next: raftsim run --node $(realpath .)/my usr/bin/adapters/exotic.so"

# A checkout that cannot be copied completely is no success, and a link to the library is followed.
mkdir -p "real/pysyncobj" linked && echo "# edited" >real/pysyncobj/syncobj.py && ln -s ../real/pysyncobj linked
command_exits 0 "$share/adapters/pysyncobj/build.sh" node --path linked
has node.d/pysyncobj/syncobj.py "# edited"
ln -s missing.py real/pysyncobj/journal.py
! "$share/adapters/pysyncobj/build.sh" incomplete --path real 2>err || fail "the build ignores a missing file"
has err journal.py

rejects "unknown adapter 'none': expected dragonboat, etcd-raft, etcd-server, exotic, " adapters build none
rejects "unknown adapter '../adapters/library'" adapters build ../adapters/library
rejects "exotic needs no-such-compiler, /no/such/header.h (Debian: apt install exotic-cc libexotic-dev)" adapters build exotic
# A checkout has the library's headers.
sample headers /no/such/include/raft.h=libraft-dev <<'END'
echo node >"$output"
END
rejects "headers needs /no/such/include/raft.h" adapters build headers
exits 0 adapters build headers --path .
rm build/adapters/headers.so
rejects "invalid version ''" adapters build library@
rejects "invalid version '1/../2'" adapters build library@1/../2
rejects "remove '@1.0'" adapters build library@1.0 --path .
rejects "--path 'none': not a directory" adapters build library --path none
rejects "expected 'adapters build NAME'" adapters build
rejects "expected 'adapters build NAME'" adapters --path .
rejects "unexpected argument 'library'" adapters library
if command -v c++ >/dev/null; then
    export NURAFT_PREFIX=''
    expect 3 "pass --path PREFIX, or set NURAFT_PREFIX" adapters build nuraft
    expect 3 "NuRaft is in no registry" adapters build nuraft@3.0.0
    expect 3 "my checkout: it lacks include/libnuraft/nuraft.hxx" adapters build nuraft --path "my checkout"
fi
exits 3 adapters build library@v0.1
equal "$(cat out err)" "library 0.1 is not supported" "the output"
expect 3 "PySyncObj 0.3.10 is not supported" adapters build pysyncobj@v0.3.10
command_exits 3 "$share/adapters/raft-rs/build.sh" node --version v0.7
prints "raft-rs needs a version with three numbers, not 0.7"
for line in 'module a.example/b\r' 'module\t"a.example/b" // comment'; do
    printf '%b\n' '// module other' "$line" >go.mod
    exits 5 adapters build library@module
    equal "$(head -n 1 err)" a.example/b "the module of '$line'"
done
expect 5 "the build of library@fails failed" adapters build library@fails
expect 5 "the build of library@empty failed" adapters build library@empty
exits 130 adapters build library@stopped

# A signal stops the compiler at once, and leaves no files.
# shellcheck disable=SC2317 # wait_for calls it.
is_cleaned_up() { ! grep -qs '^State:.[^Z]' "/proc/$compiler/status" && [ ! -e "$scratch" ] && ! ls -d build/adapters/.partial-* 2>/dev/null; }
for signal in TERM:130 KILL:137; do
    rm -f started
    start "$raftsim" adapters build library@slow
    wait_for test -s started
    read -r compiler scratch <started
    kill "-${signal%:*}" "$pid"
    wait_for is_cleaned_up
    ends_with "${signal#*:}"
done
equal "$(find build/adapters -mindepth 1 -maxdepth 1 -printf '%f\n' | LC_ALL=C sort | xargs)" \
    "library.so library@1.2.0-rc.1.so library@other.so program program.d" "the nodes"

rm -r build && touch build
expect 5 "cannot write to build/adapters" adapters build library
finish
