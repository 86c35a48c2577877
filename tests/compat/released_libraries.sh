#!/bin/sh
# released_libraries.sh RAFTSIM - nodes and state machines that were compiled with the headers of a release still work.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

released=$root/tests/compat/released

# old_library HEADERS SOURCE OUTPUT - the compiler does not see the current headers.
old_library() { ${CC:-cc} -shared -fPIC -O1 -w -I"$1" "$2" -o "$3" || fail "$3 does not build"; }

for name in minimal callbacks; do
    old_library "$released/f9b74b4/node" "$released/f9b74b4/node/$name.c" $name.so
    expect 0 "ok    wins an election" check-node ./$name.so -v
    for profile in mixed crashy changes reads; do exits 0 run --node ./$name.so --profile $profile --seeds 1..100 --nodes 1..7; done
done

tar -xzf "$released/2ea235f/libraries.tar.gz"
old_library include examples/minimal/minimal.c minimal-3.so
old_library include examples/machine/queue.c queue-3.so
exits 0 run --node ./minimal-3.so --seeds 1..100
exits 0 run --machine ./queue-3.so --seeds 1..100

mkdir 0.3.0 && cd 0.3.0 || exit 1
tar -xzf "$released/f0943179/libraries.tar.gz"
old_node() { ${CC:-cc} -shared -fPIC -O1 -w -Iinclude -Isdk/c/include examples/adapter/*.c -o "$1" || fail "$1 does not build"; }
old_node toy.so
old_library include examples/machine/leases.c leases.so
old_library include examples/callbacks/callbacks.c callbacks.so
exits 0 run --node ./toy.so --seeds 1..100
exits 0 run --node ./callbacks.so --seeds 1..100
exits 0 run --machine ./leases.so --seeds 1..100
for file in adapters/*/known.txt; do exits 0 merge "$released"/f0943179/shards/*.json --known "$file"; done

# That release saved a run of this node, which votes for a candidate with an outdated log.
apply_patch toy_stale_vote
old_node buggy.so
expect 1 "violation state-machine-safety" replay "$released/f0943179/toy.run" --node ./buggy.so

mkdir ../0.4.0 && cd ../0.4.0 || exit 1
tar -xzf "$released/ab5d47ce/libraries.tar.gz"
for file in adapters/*/known.txt; do exits 0 merge "$released"/ab5d47ce/shards/*.json --known "$file"; done

# sdk_library OUTPUT SOURCE... - optimizing would take longer than the runs.
sdk_library() { ${CC:-cc} -shared -fPIC -w -D_GNU_SOURCE -Iinclude -Isdk/c/include -o "$@" || fail "$1 does not build"; }

# That release saved a run and a scenario of this node, which declares two options and panics with one value.
apply_patch options --output options.c
sdk_library options.so options.c
exits 0 run --node ./options.so --seeds 1..20 --set mode=10
expect 1 "a high mode" replay "$released/ab5d47ce/options.run" --node ./options.so
exits 0 replay "$released/ab5d47ce/options.scn" --node ./options.so

# A node and a state machine of threaded.h.
sdk_library threads.so tests/threads/nodes/exercised_node.c tests/threads/nodes/posix_exercise.c
sdk_library writer.so tests/threads/nodes/writer_store.c
# The node waits on a condition variable without a loop, which is a bug that the spurious wake-ups of schedules show.
expect 0 "the exercise is done" run --node ./threads.so --seed 1 --steps 200 --trace --set schedules=off
expect 1 "required: pthread_cond_timedwait" run --node ./threads.so --seeds 1..40 --steps 200 --no-shrink
exits 0 run --machine ./writer.so --seeds 1..5 --profile crashy

# kept NAME CHECK - `keep` of the release saved the scenario NAME for the template with kept_NAME.patch, which still fails it.
kept() {
    apply_patch "kept_$1" --output "$1.c"
    sdk_library "$1.so" "$1.c"
    expect 1 "violation $2" replay --node "./$1.so" "$released/$release/kept/$1.scn"
}

for release in dabf38cc 2429cd91 5884eeef e3e6a047 b1f9f759 3ba52132; do
    mkdir "../$release" && cd "../$release" || exit 1
    tar -xzf "$released/$release/libraries.tar.gz"
    for file in adapters/*/known.txt; do exits 0 merge "$released/$release"/shards/*.json --known "$file"; done

    sdk_library template.so sdk/c/template/node.c
    exits 0 run --node ./template.so --seeds 1..20
    exits 0 replay --node ./template.so "$released/$release/kept"
    kept vote leader-completeness
    kept commit commit-quorum
    kept sync promise-durable # That of dabf38cc was a failed test of check-node.

    sdk_library threads.so tests/threads/nodes/exercised_node.c tests/threads/nodes/posix_exercise.c
    expect 0 "the exercise is done" run --node ./threads.so --seed 1 --steps 200 --trace
done

release=3a06f157
mkdir "../$release" && cd "../$release" || exit 1
mkdir -p sdk/c/template && tar -xzf "$released/$release/projects.tar.gz" c
mv c/include . && mv c/node.c sdk/c/template
kept vote leader-completeness
kept commit commit-quorum
kept sync promise-durable
finish
