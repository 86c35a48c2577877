#!/bin/sh
# usage_errors.sh RAFTSIM - invalid arguments give exit code 2 and one line on standard error that names the argument.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

rejects "unknown command 'dance'" dance
rejects "unknown option '--dance'" run --dance
rejects "unknown option '-z'" run -zq
rejects "needs a value" run --seed
rejects "unexpected argument 'more'" run more
rejects "unexpected argument 'more'" help run more
rejects "unexpected argument 'more'" --version more
rejects "unexpected argument 'b'" fuzz a b
rejects "'nosuch'" help nosuch
rejects "'nosuch'" --help nosuch
rejects "'dreams'" list dreams
rejects "needs a file" shrink
rejects "explain needs a check or the signature" explain
rejects "is a file; name the check or the signature" explain "$root/scenarios/paper/figure-8.scn"
rejects "check-node needs a node" check-node
rejects "name the node without it: raftsim check-node ./mine.so" check-node --node ./mine.so
rejects "line-coverage builds the node" line-coverage --node ./mine.so
rejects "lab builds the node" lab --node=./mine.so
rejects "unknown option '--node'" detect --node raft
expect 0 "usage" detect --node 3 --help
exits 0 report "$root/scenarios/paper/figure-8.scn" -o report.html
for command in keep replay shrink; do rejects "report.html: this is an HTML report" $command report.html; done

# invalid COMMAND OPTION VALUE... - each value is rejected, and the message quotes it.
invalid() {
    command=$1 option=$2
    shift 2
    for value; do rejects "$option '$value'" "$command" "$option" "$value"; done
}
rejects "--seed 'x': expected a number" run --seed x
rejects "--jobs '0'" run -j 0
invalid run --out ''
invalid run --seed 1..2
invalid run --seeds 5..1 1.. 99999999999999999999
invalid run --nodes 0 64 3..99
invalid run --steps -1 4294967296 0..9
invalid run --time 0s 5d
invalid run --shard 3/2
invalid run --profile stormy
invalid run --node mutant:X99
invalid run --check luck all,-luck promise-durable,
invalid run --set lease luck=1 clients=9 clients= links=ip
invalid run --format xml
invalid run --until-covered 0
invalid explore --timeouts 9
invalid explore --nodes 10
invalid explore --node n1
invalid explore --depth 0
invalid explore --max-memory 4
invalid detect --mutants P01,
invalid detect --method swarm,dance
invalid detect --trials 0

# Values that are valid alone, but not together.
rejects "all checks are disabled" run --check recovery,-recovery
rejects "seed 1: nodes plus spares exceed 63" run --nodes 9 --set spares=56
rejects "--shard 4/5: none of the seeds 1..2" run --seeds 1..2 --shard 4/5
rejects "which needs 'raft' or one of its mutants" run --node naive --set disk=sectors
rejects "naive: cannot explore this node: the model checker needs save() and load()" explore --node naive

# Paths.
: >file
rejects "--out: cannot write file: " run --out file
prints "directory"
rejects "--out: cannot write file/x: Not a directory" run --out file/x
rejects "--out: cannot write /proc/no/such/place: " run --out /proc/no/such/place
ln -s missing link
for path in link link/ link/x; do rejects "--out: cannot write link: it is a link whose target does not exist" run --out $path; done
mkdir missing
exits 0 run --seed 1 --out link/x
rejects "No such file" explore nosuch.scn
rejects "no/such/file: No such file" replay no/such/file
rejects "file:1:1: not a" replay file
rejects "no scenario (*.scn)" replay .
finish
