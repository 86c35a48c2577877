#!/bin/sh
# threads_loading.sh RAFTSIM - each start of a node seeds its global generators anew, initial-exec variables belong to their threads,
# glog and mimalloc run, and a library that cannot load is refused with its cause.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
require "${CXX:-c++}"
for header in glog/logging.h mimalloc.h; do
    echo "#include <$header>" | ${CXX:-c++} -E -x c++ - >/dev/null 2>&1 || skip "$header is not installed"
done
# shellcheck source=tests/threads/nodes/printing.sh
. "$nodes/printing.sh"
${CC:-cc} -c -fPIC -I"$root/include" "$nodes/printing_node.c" -o node.o

# ---- constructors ----

export SOURCE
printf '%s\n' 'cluster 3' 'run 1s' 'crash n1' 'restart n1' 'run 1s' >starts.scn
${CXX:-c++} -c -fPIC "$nodes/global_generator.cpp" -o generator.o
${CXX:-c++} -shared generator.o node.o -o shared.so
${CXX:-c++} -shared generator.o node.o -static-libstdc++ -o static.so

# draws NODE SOURCE COUNT - the four starts draw so many different numbers, and see their constructors' work once.
draws() {
    SOURCE=$2
    simulate "$1" starts.scn
    equal "$(grep '^drawn' simulated | sort -u | wc -l)" "$3" "the different numbers of $1 from $2"
    equal "$(grep -c '^state 1117$' simulated)" 4 "the starts of $1 with the right state"
}
for node in ./shared.so ./static.so; do
    draws $node constant 1
    draws $node device 4
    mv simulated first
    draws $node device 4
    cmp -s first simulated || fail "$node draws other numbers in another process"
done

# This node never elects a leader, so each run is a liveness failure.
SOURCE=clock
expect 3 'a constructor (draw_seed) has read the clock once for all nodes' run --node ./shared.so --seed 1 --no-shrink
for SOURCE in device constant; do
    exits 3 run --node ./shared.so --seed 1 --no-shrink
    lacks out 'a constructor'
done

# ---- initial-exec ----

exercised initial_exec.so "${CC:-cc}" -O1 -ftls-model=initial-exec -Wl,-z,relro,-z,now "$nodes/posix_exercise.c"
passes_deterministically ./initial_exec.so 2

echo '__thread char large[1 << 20]; void exercise(void) { large[0]++; }' >large.c
library large.c large.so node.o -ftls-model=initial-exec
rejects 'large.so has initial-exec thread-local variables that do not fit' run --node ./large.so

echo 'int number = 2147483647; void exercise(void) { number++; }' >overflow.c
library overflow.c trapping.so node.o -fsanitize=undefined -fsanitize-undefined-trap-on-error
expect 1 ' in exercise' replay printing.scn --node ./trapping.so

# ---- libraries of the distribution ----

${CXX:-c++} -std=c++23 -shared -fPIC "$nodes/system_libraries.cpp" node.o -lglog -lmimalloc -o libraries.so
(unset USER && simulate ./libraries.so starts.scn)
equal "$(grep -c '^the log has the line' simulated)" 4 'the starts that have logged'
equal "$(grep -c '^the blocks are intact' simulated)" 4 'the starts that have allocated'
export FAIL=1
expect 1 'a thread calls abort() after printing' replay printing.scn --node ./libraries.so
finish
