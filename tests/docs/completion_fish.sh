#!/bin/sh
# completion_fish.sh RAFTSIM - fish completes commands, options and values.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require fish
PATH=$(dirname "$raftsim"):$PATH
exits 0 completions fish
mv out raftsim.fish

# completes EXPECTED WORDS
completes() {
    command_exits 0 fish --no-config -c "source raftsim.fish; complete -C 'raftsim $2'"
    equal "$(cut -f 1 out err | xargs)" "$1" "the completion of '$2'"
}
completes 'replay report' re
completes --profile 'run --pro'
completes crashy 'run --profile cr'
completes mermaid 'report --format m'
completes 'c cpp' 'new-node c'
completes etcd-raft 'adapters build etcd-r'
finish
