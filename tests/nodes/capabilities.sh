#!/bin/sh
# capabilities.sh RAFTSIM - the capabilities that enable checks are validated when a node is loaded, and no text for the user of
# host.h names a flag of node.h.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# ---- declarations ----

template next 's/HOST_TIMER_RESETS/HOST_NEXT_INDEXES/'
rejects "next indexes, which need level 3" run --node ./next.so
template low 's/HOST_TIMER_RESETS/HOST_RECOVERY/' 's/\.level = .*/.level = 1,/'
rejects "recovery, which needs level 2" run --node ./low.so
template tasks 's/\.command_max = /.variations = HOST_TASKS, &/'
expect_json 0 'summary.signatures_off | all(startswith("contact/") | not)' run --node ./tasks.so --seeds 1..20

# A rejected message does not reset the timer of this mutant. Below level 2, the summary says that the check is off.
expect 1 contact/election-timer-not-reset run --node hosted:L16 --check contact --seeds 1..3000 --no-shrink
expect_json 0 'summary.checks_off | any(. == "contact")' run --node hosted:L16 --level 1 --seed 1

# Only roles show whether a leadership transfer has worked, so level 0 gives no warning.
template clinging 's/HOST_TIMER_RESETS/HOST_TRANSFERS/' 's/^    \.start = start,/& .transfer = transfer,/' \
    's/^const struct host_impl raftsim_host/static void transfer(void *node, uint64_t request, uint32_t target) {}\n&/'
set -- run --node ./clinging.so --seeds 1..120 --steps 400 --set operator=20ms --check all,-progress,-transfer
expect 0 'leadership transfer never worked' "$@" --level 1
exits 0 "$@" --level 0 --warnings-as-errors

# ---- texts ----

flags=$(sed -n '/^enum node_support/,/^};/s/^ *\(NODE_[A-Z_]*\) =.*/\1/p' "$root/include/raftsim/node.h" | paste -sd'|' -)
case $flags in *NODE_HAS_READS*NODE_IS_PROMPT*) ;; *) fail "cannot read the flags of node.h" ;; esac

# Any text of the program may reach the user of host.h, so no string literal names a flag.
if grep -rnE --include='*.[ch]' --include='*.js' --exclude-dir=tests "^([^\"]*\"[^\"]*\")*[^\"]*\"[^\"]*($flags)" "$root/sim" "$root/reports"; then
    fail "a string names a flag of node.h"
fi

# names_no_flag ARGUMENT... - this finds the names that a macro has turned into strings.
names_no_flag() {
    "$raftsim" "$@" >out 2>&1
    [ -s out ] || fail "raftsim $* prints nothing"
    if grep -E "$flags" out; then fail "raftsim $* names a flag of node.h"; fi
}

# names_no_header ARGUMENT... - what is printed about a node of host.h names nothing at all of node.h.
names_no_header() {
    names_no_flag "$@"
    if grep -E 'NODE_[A-Z]|node\.h' out; then fail "raftsim $* names node.h"; fi
}
template pretender 's/HOST_TIMER_RESETS/HOST_PRE_VOTE/'
names_no_header run --node ./pretender.so --seeds 1..60 --steps 300 --set pre-vote=255 --check all,-pre-vote --junit seeds.xml
has out "pre-vote never worked"
if grep -E "$flags" seeds.xml; then fail "the JUnit report names a flag of node.h"; fi
names_no_header check-node ./pretender.so -v
names_no_header replay "$root/scenarios" --node ./pretender.so
echo 'expect lost disk n3' >inner.scn
names_no_header replay inner.scn --node ./pretender.so
has out "needs state that no level reveals"
template breaker 's/out->vote = n->vote;/out->vote = 99;/'
names_no_header run --node ./breaker.so --seed 1
has out "violation contract"
names_no_header replay raftsim-out/breaker*.scn --expect pass
has out "violation contract: "
for table in checks signatures settings mutants; do names_no_flag list $table; done
names_no_flag run --help
finish
