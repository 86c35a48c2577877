#!/bin/sh
# listed.sh - README.md or the table of the rediscovery benchmark links to every scenario of a finding.
set -eu
cd "$(dirname "$(realpath "$0")")"
code=0
for scenario in */findings/*.scn */findings/*/*.scn; do
    grep -qsF -e "]($scenario)" -e "](../adapters/$scenario)" README.md ../docs/rediscovery.md && continue
    echo "FAILED: adapters/README.md lacks: [scenario]($scenario)"
    code=1
done
exit $code
