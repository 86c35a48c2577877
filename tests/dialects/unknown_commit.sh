#!/bin/sh
# unknown_commit.sh RAFTSIM - a node need not report its commit index, and a wrong commit is still found.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq python3

late=unknown-commit+late-apply
exits 0 run --node "hosted:raft+$late" --seeds 1..100
for bug in C01:old-term-entry C05:too-few-copies; do
    expect_json 1 "finding.signature == \"commit-quorum/${bug#*:}\"" run --node "hosted:${bug%:*}+$late" --seeds 1..1000 --no-shrink
done

# The Python template reaches the declaration through the pipe protocol.
exits 0 new-node python project
cd project || exit 1
sed -i 's/commit=self.commit, base=/base=/' node.py
expect 1 'violation state-machine-safety' run --node ./node.py --seeds 1..3 --steps 300 --no-shrink
sed -i 's/^    declaration = raftsim.Declaration($/& variations=["unknown_commit"],/' node.py
expect 0 '3 passed' run --node ./node.py --seeds 1..3 --steps 300
sed -i 's/level=2/level=1/' node.py
rejects 'an unknown commit index, which needs level 2' run --node ./node.py
finish
