#!/bin/sh
# lists.sh RAFTSIM - the tables that `raftsim list` prints in place of a written reference are complete and correct.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# Every fault that a scenario can name has a row, whose statement is valid.
exits 0 list statements
matches out '^  63 +nodes, with the spare ones$'
faults=$(tail -n 1 out | xargs)
exits 0 list faults
equal "$(cut -d ' ' -f 1 out | xargs)" "$faults" "the faults"
awk -F '  +' 'NF != 4 { exit 1 } { print $2 }' out >statements || fail "a fault lacks a column"
grep -v hold statements >timed.scn
{ echo 'mode manual' && grep hold statements; } >manual.scn
exits 0 fmt timed.scn manual.scn

exits 0 list settings
matches out '^heartbeat +50ms +100us\.\.60s +Interval'
expect 0 "per mille" list values

# Every flag of host.h has a meaning.
exits 0 list flags
flags=$(sed -n 's/^  HOST_\([A-Z_]*\)  *[A-Z].*\.$/\1/p' out)
declared=$(sed -n '/^enum host_capability/,/^struct /s/^    HOST_\([A-Z_]*\) =.*/\1/p' "$root/include/raftsim/host.h")
equal "$(echo "$flags" | xargs)" "$(echo "$declared" | xargs)" "the flags"

# The SDKs follow the rule of spelling, and the list names the exceptions.
for flag in $flags; do
    lower=$(echo "$flag" | tr '[:upper:]' '[:lower:]')
    camel=$(echo "$lower" | sed -E 's/(^|_)(.)/\U\2/g')
    case $flag in OPTIONS | STALL_POINTS | FIRST_INDEX) continue ;; esac
    matches "$root/sdk/go/raftsim/node.go" "^(	|const )$(echo "$camel" | sed s/Ids/IDs/)( |\$)"
    [ "$flag" != DEFERRED_STATUS ] || continue
    matches "$root/sdk/rust/src/node.rs" "^    $camel = "
    [ "$flag" != EXTENDED_FILES ] || continue
    matches "$root/sdk/java/src/main/java/raftsim/Declaration.java" "^ +$flag,?\$"
    has "$root/sdk/python/raftsim/values.py" "\"$lower\""
done

rejects "list options needs --node NODE" list options
finish
