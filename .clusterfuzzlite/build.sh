#!/bin/bash -eu
# build.sh - builds the fuzz targets, run from the root of the project. Each one comes into $OUT with its
# seed corpus, its options and, if it reads text, its dictionary.
#
# OSS-Fuzz and ClusterFuzzLite set CC, CXX, CFLAGS, CXXFLAGS, LIB_FUZZING_ENGINE, OUT and WORK;
# fuzz/tests/oss_fuzz.sh does the same without their images.

# What each engine needs besides (README.md, fuzz/feedback.h, fuzz/fuzz_actions.c).
case ${FUZZING_ENGINE:-libfuzzer} in
libfuzzer)
    CFLAGS="$CFLAGS -fno-sanitize-coverage=trace-cmp,indirect-calls,stack-depth"
    export CFLAGS="$CFLAGS -fsanitize-coverage-ignorelist=$PWD/fuzz/uninstrumented.txt"
    ;;
centipede) export CFLAGS="$CFLAGS -DFEEDBACK_CENTIPEDE" ;;
honggfuzz) export CFLAGS="$CFLAGS -DREJECTED=0" ;;
afl) export AFL_LLVM_IJON=1 ;;
esac

targets=(cluster actions step storage scenario saved_run)
build=$WORK/build
rm -rf "$build"
meson setup "$build" -Dfuzzing_engine=oss-fuzz -Dtests=false -Dmutants=false -Dengine=disabled \
    -Dbuildtype=plain -Dprefer_static=true -Db_lundef=false
ninja -C "$build" "${targets[@]/#/fuzz/fuzz_}"

# RAFTSIM_NODE may name a dialect.
install -D -m 644 -t "$OUT/dialects" "$build/fuzz/dialects/dialects.so"

for target in "${targets[@]}"; do
    cp "$build/fuzz/fuzz_$target" "$OUT"
    cp fuzz/libfuzzer.options "$OUT/fuzz_$target.options"
    zip --quiet --junk-paths "$OUT/fuzz_${target}_seed_corpus.zip" fuzz/corpus/"$target"/*
    [ ! -e "fuzz/$target.dict" ] || cp "fuzz/$target.dict" "$OUT/fuzz_$target.dict"
done
