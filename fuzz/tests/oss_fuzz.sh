#!/bin/sh
# oss_fuzz.sh [CLANG] - runs the build script of OSS-Fuzz and ClusterFuzzLite as they do, without their images,
# and each target over its seeds. Run it from the root of the project; it takes two minutes.
set -eu
clang=${1:-clang-22}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# build ENGINE LIBRARY FLAGS - the targets for that engine, in $work/ENGINE.
build() {
    mkdir "$work/$1"
    env SRC="$PWD/.." OUT="$work/$1" WORK="$work" FUZZING_ENGINE="$1" CC="$clang" CXX="$(echo "$clang" | sed 's/clang/clang++/')" \
        CFLAGS="-O1 -gline-tables-only $3" CXXFLAGS="-O1 -gline-tables-only $3" LIB_FUZZING_ENGINE="$2" .clusterfuzzlite/build.sh
}

build libfuzzer -fsanitize=fuzzer "-fsanitize=address,fuzzer-no-link -fsanitize-address-use-after-scope"
for target in cluster actions step storage scenario saved_run; do
    name=$work/libfuzzer/fuzz_$target
    [ -s "$name.options" ] || { echo "$target has no options"; exit 1; }
    mkdir "$work/$target"
    unzip -q "${name}_seed_corpus.zip" -d "$work/$target"
    "$name" -runs=0 "$work/$target" 2>"$work/log" || { cat "$work/log"; exit 1; }
    grep -q '^INFO: Loaded 1 modules' "$work/log"
    if ldd "$name" | grep -e libz -e libjson -e xxhash; then echo "$target needs libraries that the runner lacks"; exit 1; fi
done
[ -s "$work/libfuzzer/fuzz_scenario.dict" ]

# Honggfuzz ends when the result for an input is not 0.
cat >"$work/engine.c" <<'END'
#include <string.h>
#include "fuzz.h"
size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t size_max) { return data && size_max ? size : 0; }
int main(int argc, char **argv) {
    LLVMFuzzerInitialize(&argc, &argv);
    return LLVMFuzzerTestOneInput((const uint8_t *)argv[1], strlen(argv[1]));
}
END
"$clang" -Ifuzz -c "$work/engine.c" -o "$work/engine.o"
build honggfuzz "$work/engine.o" ""
"$work/honggfuzz/fuzz_actions" "no scenario" || { echo "honggfuzz would end at the first input that is no scenario"; exit 1; }

# The image of OSS-Fuzz gets the project from its repository.
mkdir "$work/raftsim"
cp .clusterfuzzlite/* "$work/raftsim"
echo "main_repo: 'file://$PWD'" >>"$work/raftsim/project.yaml"
printf '[safe]\n directory = *\n' >"$work/settings"
sed -n '/^RUN cd/,/^WORKDIR/{/^WORKDIR/d; s/^RUN //; p}' .clusterfuzzlite/Dockerfile >"$work/run"
SRC=$work GIT_CONFIG_GLOBAL=$work/settings sh -e "$work/run"
[ -x "$work/build.sh" ]
[ -e "$work/raftsim/meson.build" ]
echo "6 targets with their seeds"
