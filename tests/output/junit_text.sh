#!/bin/sh
# junit_text.sh RAFTSIM - the text of a JUnit failure has the terminal's account of the shrunk run, and its attribute has the word and the
# message.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

set -- run --node hosted:P07 --nodes 3 --seeds 1..5000
exits 1 "$@" --junit shrunk.xml
valid_junit shrunk.xml
xmllint --xpath 'string(//failure)' shrunk.xml >text
for label in 'earlier steps' 'usual cause:' 'shrunk scenario:'; do has out " $label"; done
sed -nE 's/^  (.*(earlier steps|usual cause).*)/\1/p; s/^    +//p' out | while read -r line; do has text "$line"; done
exits 1 "$@" --format json --shard 1/1
equal "$(xmllint --xpath 'string(//failure/@message)' shrunk.xml)" "violation: $(query finding.text)" "the attribute"
mv out shard.json
exits 1 merge shard.json --junit merged.xml
has merged.xml 'shrunk scenario:'
finish
