#!/bin/sh
# fault_table.sh RAFTSIM - docs/reference/fault-model.md lists the program's faults and profiles, and each fault's statement is valid.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"

# cells HEADING N - prints column N of the table in that section, without its backquotes.
cells() { sed -n "/^## $1/,/^## /p" "$root/docs/reference/fault-model.md" | grep '^| `' | cut -d '|' -f "$(($2 + 1))" | tr -d '`'; }

exits 0 list statements
equal "$(cells 'Injected faults' 1 | xargs)" "$(tail -n 1 out | xargs)" "the faults"
exits 0 list profiles
equal "$(cells Profiles 1 | xargs)" "$(cut -d ' ' -f 1 out | xargs)" "the profiles"

cells 'Injected faults' 3 | grep -v hold >timed.scn
{ echo 'mode manual' && cells 'Injected faults' 3 | grep hold; } >manual.scn
exits 0 fmt timed.scn manual.scn
finish
