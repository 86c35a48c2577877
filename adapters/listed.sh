#!/bin/sh
# listed.sh - README.md or the table of the rediscovery benchmark links to every scenario of a finding, and the numbers of bugs
# in the text agree with the tables.
set -eu
cd "$(dirname "$(realpath "$0")")"
code=0
for scenario in */findings/*.scn */findings/*/*.scn; do
    grep -qsF -e "]($scenario)" -e "](../adapters/$scenario)" README.md ../docs/evidence/rediscovery.md && continue
    echo "FAILED: adapters/README.md lacks: [scenario]($scenario)"
    code=1
done

rows=$(sed -n '/^### Bugs in/,/^### Accepted/p' README.md | grep '^| [0-9]')
bugs=$(echo "$rows" | wc -l)
unreported=$(echo "$rows" | grep -iE 'not reported|no report found' | grep -vc 'not counted')

# states FILE TEXT
states() { tr '\n' ' ' <"$1" | grep -qF "$2" || { echo "FAILED: adapters/$1 lacks: $2" && code=1; }; }
states README.md "list $bugs bugs, of which $unreported count as unreported"
states ../README.md "[$bugs bugs]"
states ../README.md "count $unreported of them as unreported"
exit $code
