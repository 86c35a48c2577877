#!/bin/bash
# completion_bash.sh RAFTSIM - bash completes commands, options, values and files.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

PATH=$(dirname "$raftsim"):$PATH
rejects 'bash, zsh or fish' completions
rejects 'bash, zsh or fish' completions csh
exits 0 completions bash
mv out completions
exits 0 list completions-bash
cmp -s out completions || fail "the released command prints another script"
# shellcheck disable=SC1091 # The program has just written it.
. ./completions || fail "bash cannot read the completions"

# completes EXPECTED WORD... - the offers for the last word.
completes() {
    local expected=$1
    shift
    COMP_WORDS=(raftsim "$@") COMP_CWORD=$# COMPREPLY=()
    _raftsim
    equal "${COMPREPLY[*]}" "$expected" "the completion of '$*'"
}
completes 'replay report' re
completes --profile run --pro
completes crashy run --profile cr
completes C01 run --node mutant : C01
COMP_WORDBREAKS=' ' completes mutant:C01 run --node mutant:C01
completes json run --format j
completes mermaid report --format m
: >some.scn
completes some.scn replay some
completes 'c cpp' new-node c
completes --threads new-node --t
completes vote-once/vote-forgotten explain vote-once/vote-f
completes build adapters ''
completes etcd-raft adapters build etcd-r
finish
