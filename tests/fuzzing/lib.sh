# lib.sh - for tests with the real libFuzzer. RAFTSIM is in a build directory. If its targets lack libFuzzer, this links their objects with it.
# shellcheck shell=sh source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tools/setup/dependencies.sh
clang=$(. "$root/tools/setup/dependencies.sh" && probe_fuzzer clang && echo "$tool") || skip 'no clang with libFuzzer is installed'
build=$(dirname "$raftsim")

if ! "$build/fuzz/fuzz_cluster" -help=1 2>/dev/null; then
    mkdir -p tree/bin/fuzz
    cp "$raftsim" tree/bin/
    ln -s "$build/fuzz/mutants" "$build/fuzz/dialects" tree/bin/fuzz/
    ln -s "$root/include" "$root/examples" "$root/sdk" "$root/adapters" "$root/scenarios" tree/
    raftsim=$work/tree/bin/raftsim
    for target in fuzz_cluster fuzz_actions; do
        find "$build/fuzz/$target.p" -name '*.o' ! -name 'run_files*' -exec cp -t "$(mktemp -d "$target.XXX")" {} +
        "$clang" -fsanitize=fuzzer -no-pie -o "tree/bin/fuzz/$target" "$target".*/*.o -Wl,--start-group "$build"/sim/*.a "$build"/sim/*/*/*.a \
            "$build"/*.a "$build"/tools/meson/embedded/*.a -Wl,--end-group -lz -ljson-c \
            "-Wl,--dynamic-list=$root/sim/search/fuzzing/sancov.list" || exit 1
    done
fi
