#!/bin/sh
# json_fields.sh RAFTSIM - `raftsim list json` documents every field of the JSON output, and no other.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

exits 0 list json
mv out listed

# documented WORD - prints the names in the first column of the sections whose heading starts with that word.
documented() {
    awk -F '  +' -v word="$1" '/^[^ ]/ { is_wanted = $0 ~ "^" word "[, ].*:$" } /^ / && is_wanted { print $2 }' listed |
        sed 's/, /\n/g' | sort -u
}

# collect CODE ARGUMENT...
collect() {
    exits "$@" --format json
    cat out >>all.json
}
search 60 '.signature == "promise-durable/vote-not-durable"' --node mutant:P01 --out searched
collect 1 run --node mutant:P01 --seed "$seed"
collect 3 run --seed 1 --until-covered 1 --sequences
collect 0 run --seed 1 --base raft
collect 0 run --seed 1 --verbose
collect 0 run --seed 1 --trace --last 50
collect 0 replay raftsim-out/*.scn --node raft
grep -E '^(kept|expect)' raftsim-out/*.scn >missed.scn
collect 0 replay missed.scn --node raft
grep -v '^expect no violation' raftsim-out/*.scn >fails.scn
collect 1 replay fails.scn raftsim-out/*.scn
collect 0 replay raftsim-out/*.run --check log-matching
collect 1 run --node mutant:P01 --seed "$seed" --check promise-durable --out named
collect 1 run --node mutant:P01 --seed "$seed" --no-shrink --out unshrunk
collect 1 replay named/*.scn --check promise-durable
collect 0 check-node naive
collect 0 check-node naive --known-bugs
collect 3 check-node mutant:P01
collect 3 check-node mutant:P01 --known-bugs
collect 0 check-node hosted:raft --propose --seeds 1..1 --level 0
collect 0 check-machine kv
collect 0 explore --timeouts 1 --proposals 0
collect 0 detect --mutants P01 --trials 1 --budget 1s --method swarm

for type in finding action error summary scenario held situation machine-test known-bug flag declaration exploration detection; do
    documented "$(echo $type | sed s/error/warning/)" >expected
    {
        query "records(\"$type\")[] | keys[] | select(. != \"type\")" all.json
        # Only the finding of a process that dies has these fields.
        [ $type != finding ] || printf '%s\n' signal exit at_node at_event assertion
        # tests/campaigns/nondeterminism.sh checks these.
        case $type in finding | scenario) printf '%s\n' original nondeterminism ;; esac
        # These belong to a node of host.h, and tests/findings/hosted_findings checks them.
        case $type in
        finding | scenario) echo backtrace ;;
        action) echo log ;;
        summary) printf '%s\n' level checks_off signatures_off faults_off ;;
        esac
        case $type in finding | scenario) echo logs ;; esac # tests/findings/finding_logs checks it.
        case $type in finding | scenario) echo log_lines ;; esac # tests/findings/node_output checks it.
        case $type in finding | scenario) echo breach ;; esac # tests/findings/adapter_mistakes checks it.
        # tests/fuzzing/fuzz_near.sh checks these.
        case $type in
        finding) printf '%s\n' start differences ;;
        summary) printf '%s\n' seed corpus inputs ;;
        esac
        [ $type != summary ] || echo operations # tests/checks/key_value checks it.
        [ $type != summary ] || echo decodes_messages # tests/executables/messages checks it.
        [ $type != finding ] || echo former_signatures # tests/threads/function_names.sh checks it.
        [ $type != finding ] || echo node_options # tests/nodes/node_options checks it.
        case $type in situation | known-bug) echo named ;; esac # They share the fields of a finding, but have no --check.
        [ $type != scenario ] || echo waits_for # Only a stall has it.
    } | sort -u | diff expected - || fail "the fields of $type: < is documented, > is printed"
done

# Each kind of warning and error in the sources is listed.
kinds=$(find "$root/sim" -name tests -prune -o -name '*.c' -exec cat {} + | tr -d '\n' | grep -oE '(verdict_add(_warning)?|warning_print)\([^";]*"[a-z-]+"' | cut -d '"' -f 2 |
    grep -vx timings | sort -u) # `bench` prints no record for it.
equal "$(documented 'The kinds' | grep -vx exemption | xargs)" "$(echo "$kinds" | xargs)" "the kinds of warnings and errors"
finish
