#!/bin/sh
# finding_logs.sh RAFTSIM - the text of a finding explains it for a node of host.h at every level: it shows the logs, the comments of its
# scenario name the steps that it cites, and a trace can show each log when it changes.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# sample NAME SCRIPT... - builds NAME.so from the edited C template.
sample() {
    _name=$1
    shift
    edit "$root/sdk/c/template/node.c" "$_name.c" "$@"
    library "$_name.c" "$_name.so" -O0 -I"$root/sdk/c/include"
}

# scenario FILE NODE LINE...
scenario() {
    _file=$1 _node=$2
    shift 2
    printf '%s\n' "node $_node" 'mode manual' "$@" >"$_file"
}

# This node votes for any log, so n3 wins without x=1, and commits y=1 in its place.
sample voter 's/ && is_up_to_date;/;/'
scenario lost.scn ./voter.so 'check state-machine-safety' 'isolate n3' 'timeout n1' settle 'propose n1 "x=1"' settle heal 'isolate n1' \
    'timeout n3' 'timeout n3' settle 'propose n3 "y=1"' settle

# ---- the logs of a finding ----

exits 1 replay lost.scn
matches out '^    index +1 +2 +\| t1 is term 1$'
matches out '^    n1 +t1 no-op +t1 "x=1" +\| leader in term 1, commit 2, applied 2$'
matches out '^    n2 +t2 no-op +\| follower in term 2, commit 1, applied 0$'
for level in 0 1; do
    sample level$level 's/ && is_up_to_date;/;/' "s/\.level = 2/.level = $level/"
    exits 1 replay lost.scn --node ./level$level.so
    matches out '^    n1 applied +- +"x=1" +\|.* applied 2$'
    matches out '^    n3 applied +- +"y=1" +\|.* applied 2$'
done
expect_json 1 '.[0].logs | any(test("^n2 +t2 no-op"))' replay lost.scn
expect 1 '  logs:' replay lost.scn --last 1

# A campaign shows the logs of the run whose message comes first, and so does its saved run.
set -- run --node ./voter.so --nodes 3 --check state-machine-safety --seeds 1..300 -j 1
exits 1 "$@" --no-shrink
sed -n '/^  logs:/,/^  seed/p' out >original
has original "is request 7 of client 0"
exits 1 replay raftsim-out/*.run
equal "$(sed -n '/^  logs:/,/^  seed/p' out)" "$(cat original)" "the logs of the saved run"
expect_json 1 'finding.logs | length >= 3' "$@" --no-shrink
rm -r raftsim-out
exits 1 "$@" -v
sed -n '/^  logs:/,/^  \(before shrinking\|first found in\)/p' out | sed '$d' >shrunk
matches shrunk '^    n[1-3] '
exits 1 replay raftsim-out/*.scn --expect pass
equal "$(sed -n '/^  logs:/,/^  seed/p' out | sed '$d')" "$(cat shrunk)" "the logs of the shrunk scenario"

# A stall shows where the node that lags has stopped. This leader never sends entries to n3.
sample deaf 's/^    const bool is_compacted = /    if (peer == 3 \&\& n->next[peer] > 2) n->next[peer] = last(n) + 1;\n&/' 's/^    if (n->next\[from\] != next/    if (from != 3 \&\& n->next[from] != next/'
scenario stall.scn ./deaf.so 'set heartbeat 140ms' 'timeout n1' settle 'propose n1 "x=1"' settle 'propose n1 "x=2"' settle liveness
exits 3 replay stall.scn
matches out '^    n1 +t1 no-op +t1 "x=1" +t1 "x=2" +\| leader'
matches out '^    n3 +t1 no-op +t1 "x=1" +\| follower'

# Other findings have none.
sample double 's/(n->vote == 0 || n->vote == from) && //'
expect 1 vote-once run --node ./double.so --nodes 3 --check vote-once --no-shrink -j 1
lacks out "logs:"

# ---- comments ----

# last_step FILE LINE - prints the number of steps that the first lines of the scenario take.
last_step() {
    head -n "$2" "$1" >head.scn
    "$raftsim" replay head.scn --expect pass --format json | jq .steps
}

for node in level0 level1 voter; do
    exits 0 shrink lost.scn --node "./$node.so" -o "$node.scn"
    exits 1 replay "$node.scn" --expect pass --format json
    matches "$node.scn" "fails at step $(query '.[0].steps')\$"
    cited=$(query '.[0] | [.evidence[].step] - [null, .steps] | unique | .[]')
    [ -n "$cited" ] || fail "$node: the violation cites no earlier step"
    for step in $cited; do
        line=$(grep -nE "includes steps? ([0-9]+, )*$step(,|;|\$)" "$node.scn" | cut -d : -f 1)
        [ -n "$line" ] || { fail "$node: no comment names step $step" && continue; }
        if [ "$(last_step "$node.scn" $((line - 1)))" -ge "$step" ] || [ "$(last_step "$node.scn" "$line")" -lt "$step" ]; then
            fail "$node: step $step is not that of line '$line'"
        fi
    done
    matches "$node.scn" '^# Faults needed: [^.]*(partitions|delays|pauses)'
done
matches voter.scn '# .*n1 commits up to [0-9]'
matches level0.scn '# .*n1 applies up to 2'

# ---- traces ----

exits 1 replay lost.scn --logs --node n2
equal "$(sed -n 's/^ *n[0-9] log: //p' out | paste -sd '|' -)" \
    'empty; commit 0|1/1 no-op; commit 0|1/1 no-op, 1/2 "x=1"; commit 1|2/1 no-op; commit 1' "the changes of n2"
exits 1 replay lost.scn --trace
lacks out " log: "
expect_json 1 '[records("action")[].nodes[] | select(.node == 1) | .entries // empty] | length == 5 and last == "n1 log: 1/1 no-op, 1/2 \"x=1\"; commit 2"' \
    replay lost.scn --logs

scenario long.scn ./voter.so 'timeout n1' settle 'propose n1 "first"' settle 'snapshot n1'
for i in $(seq 3 40); do printf 'propose n1 "x=%s"\nsettle\n' "$i"; done >>long.scn
echo 'crash n1' >>long.scn
expect 0 'n1 log: snapshot 1/2, 1/3..1/35, 1/36 "x=36", 1/37 "x=37", 1/38 "x=38", 1/39 "x=39", 1/40 "x=40"; commit 40' replay long.scn --logs
# The first entry of an excerpt shows all logs.
expect 0 'n1 log on disk: snapshot 1/2, 1/3..1/35, ' replay long.scn --logs --last 1
prints 'n3 log: 1/1..1/35, '
expect 0 'n1 applied: ..., 36 "x=36", 37 "x=37", 38 "x=38", 39 "x=39", 40 "x=40"' replay long.scn --logs --node ./level1.so

# ---- faults and commands that no statement shows ----

# This node panics once it has been a candidate for seven seconds, which takes two peers that do nothing.
sample lonely 's/^    n->term++;/&\n    if (n->sim.host->now_us > 7000000 \&\& n->leader == 0) raftsim_panic(\&n->sim, "alone");/'
scenario lonely.scn ./lonely.so 'at 8s timer n1'
exits 0 shrink lonely.scn
matches out '^# Faults needed: pauses\.'

sample large 's/COMMAND_MAX = 64/COMMAND_MAX = 2000/' 's/^    struct entry e = {.term = n->term, .size = size};/&\n    if (size > 500) raftsim_panic(\&n->sim, "too large");/'
expect 1 "too large" run --node ./large.so --nodes 3 --seeds 1..100 -j 1
matches out '^    propose n[1-3] c[0-9.]+ +# a command of [0-9]{3,4} bytes'
matches out '^    # c[0-9]+\.[0-9]+ is request [0-9]+ of client'
finish
