#!/bin/sh
# mutate_library.sh RAFTSIM - the generator of Go mutants, the test of whether one is real, and the verdict on the maintainers' job.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3

# evaluate CODE - runs Python code with the functions of the tool.
evaluate() { command_exits 0 env PYTHONPATH="$root/tools/benchmarks" python3 -B -c "from mutate_library import *; $1"; }

printf '%b\n' 'func f(a, b int) {' '\tif a < b { // a > b' '\t\ta = b + 1' '\t\tr.logger.Info(a)' '\t}' '\tif err != nil {' '\t}' '}' >f.go
mutants() { evaluate "print(*generate({'f.go': open('f.go').read()}, $1), sep='\n')"; }
mutants 1
equal "$(LC_ALL=C sort out)" 'f.go:2 if a < b { => if a <= b {
f.go:2 if a < b { => if false && (a < b) {
f.go:3 a = b + 1 => (dropped)
f.go:3 a = b + 1 => a = b' "the mutants"
for seed in 1 1 2 3 4 5 6; do mutants $seed && cksum <out; done >orders
equal "$(head -n 2 orders | uniq | wc -l)" 1 "the orders of one seed"
equal "$(sort -u orders | wc -l)" 2 "the orders of six seeds"

evaluate "print(*(excess(Counter(a=new, b=50), Counter(a=old, b=50)) for new, old in ((6, 0), (7, 0), (30, 20), (40, 20))), sep='; ')"
prints "None; a in 7 runs instead of 0; None; a in 40 runs instead of 20"

# verdict STATUS RECORD - the job, with a stand-in for raftsim.
verdict() {
    printf '%s\n' "$2" >record
    evaluate "print(*job(['sh', '-c', 'cat record; exit $1'], Path('node.so'), 'etcd-raft'))"
}
verdict 3 '{"type": "finding", "seed": 7, "signature": "a/b", "scenario": "a.scn"}'
prints "True exit 3, seed 7, a/b"
verdict 1 '{"type": "error", "kind": "rate"}'
prints "False exit 1, no scenario of a new finding, errors: rate"
verdict 0 '{"type": "summary"}'
prints "False exit 0"

command_exits 2 "$root/tools/benchmarks/mutate_library.py" raft-rs
command_exits 2 "$root/tools/benchmarks/mutate_library.py" etcd-raft --count 0
finish
