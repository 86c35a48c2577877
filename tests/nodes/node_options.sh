#!/bin/sh
# node_options.sh RAFTSIM - the options that a node declares are drawn, set, saved, reported and shrunk.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# sample NAME OPTIONS [SCRIPT]... - builds NAME.so from the C template, with that initialiser of its options.
sample() {
    name=$1 options=$2
    shift 2
    template "$name" 's/\.capabilities = /&HOST_OPTIONS | /' \
        "s/^    \\.command_max = /    .options = {$options},\\n&/" "$@"
}

# The node fails in a proposal with mode 30 or 40, and in a probe with mode 20.
sample node '{"noise", 2, {0, 1}}, {"mode", 4, {10, 20, 30, 40}}' \
    's/^static void propose(void \*node, .*/&\n    if (raftsim_option(node, "mode") >= 30) raftsim_panic(node, "a high mode");/' \
    's/^    raftsim_init(&n->sim, .*/&\n    if (config->is_probe \&\& config->options[1] == 20) raftsim_panic(\&n->sim, "a probe has it");/'
listed='its options are noise=0|1, mode=10|20|30|40'

exits 0 list options --node ./node.so
equal "$(tr -s ' ' <out | xargs)" "noise 0 0|1 mode 10 10|20|30|40" "the names, defaults and values"
expect 0 "the node declares no options" list options --node naive
is_empty out
rejects "--node applies only to 'raftsim list options'" list checks --node ./node.so

# ---- campaigns ----

expect_json 0 'summary.set == {"mode": 10}' run --set mode=10 --node ./node.so --seeds 1..20
expect_json 1 '[findings[].node_options.mode] | unique == [20, 30, 40]' run --node ./node.so --seeds 1..40 --keep-going --no-shrink
expect 1 'a probe has it' run --node ./node.so --seeds 1..20 --set mode=20 --no-shrink

# Options change nothing else of a seed.
template plain
exits 0 run --node ./plain.so --seeds 1..20 --format json
expect_json 0 "summary.digest == \"$(query summary.digest)\"" run --node ./node.so --seeds 1..20 --set mode=10

rejects "invalid value for the option mode; expected 10|20|30|40; $listed" run --node ./node.so --set mode=11
rejects "invalid value for the option mode; expected 10|20|30|40; $listed" run --node ./node.so --set mode=high
rejects "unknown setting 'mood' (see 'raftsim list config'), and the node has no option 'mood'; $listed" run --node ./node.so --set mood=1
rejects "the node has no option 'mode'" run --node ./plain.so --set mode=10

# ---- a finding ----

expect 1 '    options: mode=40 noise=1' run --node ./node.so --seeds 1..20 --set noise=1 --set mode=40 --out found -v
matches out 'reproduce: .* --set mode=40 --set noise=1'
prints 'with faults, mode 40, noise 1'
equal "$(grep '^set option' found/*.scn)" 'set option mode 30' 'the options of the shrunk scenario'
has found/*.html ', mode=40, noise=1'
expect 1 '    options: mode=40 noise=1' replay found/*.run
exits 1 replay found/*.run --export recorded.scn
has recorded.scn 'set option noise 1'

gzip -dc found/*.run | sed 's/^option mode 40/option mode many/' >edited.run
rejects 'the value of an option is a number below 2^32' replay edited.run

# ---- scenarios ----

# scenario LINE... - writes s.scn, in which a node gets a proposal, with these lines in its head.
scenario() { printf '%s\n' 'cluster 2' 'mode manual' "$@" 'propose n1 "x"' >s.scn; }
scenario
expect 0 '1 passed' replay s.scn --node ./node.so
scenario 'set option mode 30'
expect 1 'a high mode' replay s.scn --node ./node.so
expect 0 'skip  s.scn: needs declared options' replay s.scn --node ./plain.so
scenario 'set option mode 31'
expect 1 "expected 10|20|30|40; $listed" replay s.scn --node ./node.so
prints 's.scn:3'
scenario 'set option Mode 30'
expect 2 'the name of an option has up to 39 of' replay s.scn --node ./node.so

# In a mixed cluster, each implementation finds its own options by name.
sample other '{"mode", 2, {10, 30}}'
scenario 'node ./other.so' 'node n1 ./node.so' 'set option mode 30'
expect 1 'a high mode' replay s.scn
exits 0 run --node ./plain.so --upgrade ./node.so --seeds 1..5

# ---- declarations ----

# refuses OPTIONS TEXT
refuses() {
    sample wrong "$1"
    rejects "$2" run --node ./wrong.so
}
refuses '{"window", 2, {0, 1}}' "its option 'window' has the name of a setting"
refuses '{"", 0, {0}}' 'it declares HOST_OPTIONS, but has no option'

# program OPTIONS TEXT - a program whose hello has these options is refused.
program() {
    printf '#!/bin/sh\necho '\''{"call":"hello","version":1,"options":[%s]}'\'' >&4\nexec cat <&3\n' "$1" >program.sh
    chmod +x program.sh
    expect 2 "$2" run --node ./program.sh
}
program '{"name":"a","values":[0,1]},{"name":"a","values":[0,1]}' "its option 'a' is declared twice"
program '{"name":"a","values":[0,1]},{"name":"","values":[0,1]}' 'it declares an option without a name'
program '{"name":"a b","values":[0,1]}' "its option 'a b' needs a name of up to 39"
program "{\"name\":\"a$(printf %050d 0)\",\"values\":[0,1]}" 'needs a name of up to 39'
program '{"name":"a","values":[0]}' 'needs 2 to 8 values'
program '{"name":"a","values":[1,2,3,4,5,6,7,8,9]}' 'needs 2 to 8 values'
program '{"name":"a","values":[1,1]}' 'repeats a value'
program '{"name":"a","values":[0,4294967296]}' 'needs values below 2^32'
program '{"name":"a"}' "the member 'values' is missing"
program "$(seq -s , -f '{"name":"a%g","values":[0,1]}' 33)" 'a node has at most 32 options'
finish
