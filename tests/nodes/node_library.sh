#!/bin/sh
# node_library.sh RAFTSIM - a node in a shared library behaves like the built-in one, findings name the library, and a file that is no
# node is rejected with its cause.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

for header in node.h disk.h blocking.h; do
    echo "#include <raftsim/$header>" >alone.c
    ${CC:-cc} -std=c11 -Wall -Wextra -Wpedantic -Werror -I"$root/include" -fsyntax-only alone.c || fail "$header does not compile alone"
done

# The installed headers are enough for the naive node.
naive libnaive
behaves_like_naive ./libnaive.so 30
expect 0 "node libnaive.so" run --node libnaive.so --seeds 1..20 -j 2

# A library with its own threads works in the processes that raftsim forks.
cp "$data/runtime.h" .
include_runtime='s/^const struct node_impl node_naive/#include "runtime.h"\n&/' use_runtime='s/\.step = step/.step = step_in_thread/'
naive threads "$include_runtime" "$use_runtime"
behaves_like_naive ./threads.so 5

# Each node of a mixed cluster is checked against its own log limit.
naive short 's/LOG_MAX = 512/LOG_MAX = 64/'
cat >short.scn <<'END'
cluster 3
node naive
node n3 ./short.so
set compact-after 24
faults loss 2% crash 3% partition 5% heal 20%
workload rate 100/s clients 4
run 5s
calm within 60s
expect converged
END
expect_json 0 '.[0].seeds == 50' replay short.scn --seeds 1..50

# ---- files that are no node ----

expect 2 "--node './none.so': No such file or directory" run --node ./none.so
expect 2 "--node './a b.so': No such file or directory" run --node "./a b.so"
echo text >text.so
expect 2 "--node './text.so': " run --node ./text.so
: >empty.so
expect 2 "shared library" run --node ./empty.so
echo "int other;" >other.c
library other.c other.so
expect 2 "no symbol 'raftsim_node'" run --node ./other.so
naive version 's/= NODE_VERSION/= 77/'
expect 2 "version 77 of raftsim/node.h" run --node ./version.so
naive member '/\.entry = /d'
expect 2 "raftsim_node.entry is NULL" run --node ./member.so
naive small 's/\.log_max = LOG_MAX/.log_max = 7/'
expect 2 "raftsim_node.log_max is 7; expected 8..1024" run --node ./small.so

# ---- findings ----

votes_twice='s/(n->vote == 0 || n->vote == source)/true/'
naive double "$votes_twice"
expect 1 "--node ./double.so" run --node ./double.so --check vote-once --seeds 1..2000 --out found
expect_json 1 'finding.check == "vote-once"' replay found/*.run
matches found/*.scn '^node ./double.so$'
exits 0 replay found/*.scn
exits 0 replay found/*.scn --node ./libnaive.so --expect held
expect 0 "node ./double.so" shrink found/*.run --time 1s
naive double-threads "$votes_twice" "$include_runtime" "$use_runtime"
expect_json 1 'finding.scenario != null' run --node ./double-threads.so --check vote-once --seeds 1..2000 --out threads
exits 0 replay threads/*.scn

# A moved library is found with --node. Another library at the old path is another build.
mv double.so moved.so
expect 2 "node './double.so': No such file" replay found/*.run
expect_json 1 'finding.check == "vote-once"' replay found/*.run --node ./moved.so
cp libnaive.so double.so
expect 3 "this build does not reproduce the run" replay found/*.run
expect 2 "apply only to scenarios" replay found/*.run --node naive

naive dies 's/^static void receive_proposal.*/&\n    assert(n->last < 9);/'
expect 1 "assertion 'n->last < 9' failed" run --node ./dies.so --seeds 1..20 --no-shrink
finish
