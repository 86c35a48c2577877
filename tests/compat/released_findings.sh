#!/bin/sh
# released_findings.sh RAFTSIM - what each release has saved for a node with a bug still shows that bug. The nodes have the current headers.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
released=$root/tests/compat/released

# node OUTPUT SOURCE... - optimizing would take longer than the runs.
node() { ${CC:-cc} -shared -fPIC -w -D_GNU_SOURCE -I"$root/include" -I"$root/sdk/c/include" -o "$@" || fail "$1 does not build"; }

# `keep` has saved each scenario kept/NAME.scn for the C template with kept_NAME.patch. That of dabf38cc/kept/sync.scn was a test of check-node,
# which names no rule. The template is the same in 3a06f157 and 97df766b.
tar -xzf "$released/3a06f157/template.tar.gz" c/node.c
node template.so c/node.c
for name in vote commit sync; do
    apply_patch kept_$name --output $name.c c/node.c
    node $name.so $name.c
done
for kept in "$released"/*/kept; do
    exits 0 replay --node ./template.so "$kept"
    # Each ends at its early warning, or continues to a violation that lists it.
    for case in vote:leader-completeness commit:commit-quorum; do
        "$raftsim" replay --node "./${case%:*}.so" "$kept/${case%:*}.scn" >out 2>err
        equal $? "$(grep -q '^  violation ' out && echo 1 || echo 3)" "the status of $kept/${case%:*}.scn"
        prints "suspect ${case#*:}"
    done
    expect 1 "suspect promise-durable" replay --node ./sync.so "$kept/sync.scn" --check all,promise-durable
done

# The leader of commit.so breaks an early warning, whose harm the scenario shows.
harm=$released/97df766b/harm
expect 3 '"signature":"commit-quorum/old-term-entry"' replay "$harm/finding.run" --node ./commit.so --format json
expect 1 "leader-completeness/elected-without-entry" replay "$harm/finding.scn" --node ./commit.so --format json

# This node is safe, so its finding is a suspect.
suspect=$released/97df766b/suspect
apply_patch clears_vote --output clears_vote.c c/node.c
node clears_vote.so clears_vote.c
expect 3 "suspect vote-once" replay "$suspect/finding.run" --node ./clears_vote.so
still_fails "$suspect/finding.scn" "$suspect/kept.scn" --node ./clears_vote.so
expect 0 "continued past a harmless finding" run --node ./clears_vote.so --seeds 1..5 --known "$suspect/known.txt"

# The node of these files has tried to delete a real file. raftsim no longer sees such a call, so their tests are undecided.
denied=$released/97df766b/denied
for file in finding.scn kept.scn; do expect 3 "since 0.13.0 that call only fails" replay "$denied/$file" --node ./template.so; done
exits 3 replay "$denied/finding.run" --node ./template.so
expect 0 'Such a call now fails' explain 'aborted/SIGABRT/denied call: unlink'
exits 0 run --node ./template.so --seeds 1..5 --known "$denied/known.txt"

# This node votes for a candidate with an outdated log.
tar -xzf "$released/f0943179/toy.tar.gz"
apply_patch toy_stale_vote
node buggy.so examples/adapter/*.c
expect 1 "violation state-machine-safety" replay "$released/f0943179/toy.run" --node ./buggy.so

# This node declares two options, and panics with one value.
tar -xzf "$released/ab5d47ce/options.tar.gz"
apply_patch options --output options.c
node options.so options.c
expect 1 "a high mode" replay "$released/ab5d47ce/options.run" --node ./options.so
exits 0 replay "$released/ab5d47ce/options.scn" --node ./options.so

# This test was kept for a rule that is retired, so it is undecided until the node has the declaration that it lacked.
edit "$root/tests/nodes/extended_files/linker.c" undeclared.c /HOST_EXTENDED_FILES/d
node undeclared.so undeclared.c
node declared.so "$root/tests/nodes/extended_files/linker.c"
expect 3 "need no declaration" replay "$released/3a06f157/undeclared-call.scn" --node ./undeclared.so
exits 0 replay "$released/3a06f157/undeclared-call.scn" --node ./declared.so
finish
