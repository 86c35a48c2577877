#!/bin/sh
# test.sh RAFTSIM NODE - the findings and the standalone reproductions work, and a checkout builds. With FULL=1, runs are
# deterministic, the known-findings file accepts a campaign but not a new bug, and the findings of older releases are reproduced.
# shellcheck source=adapters/scripts/test_lib.sh
. "$(dirname "$(realpath "$0")")/../scripts/test_lib.sh"
reproduces "$node" "$here"/findings/*.scn
"$raftsim" replay "$here"/*.scn --node "$node"

! PYTHONPATH=$node.d python3 "$here/reproduce/reproduce.py" >out || fail "reproduce.py reproduces nothing"
[ "$(wc -l <out)" -eq 8 ] || fail "reproduce.py: $(cat out)"

# The installed package has the layout of a checkout.
"$here/build.sh" 'from checkout' --path "$node.d"
reproduces './from checkout' "$here/findings/restart-after-dump.scn"
for refused in '--version 0.3.9' '--path .'; do
    code=0
    # shellcheck disable=SC2086 # These are two arguments.
    "$here/build.sh" refused $refused 2>out || code=$?
    if [ $code -ne 3 ] || [ "$(wc -l <out)" -ne 1 ]; then fail "build.sh $refused: exit $code: $(cat out)"; fi
done
$is_full || exit 0

expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --profile calm --seeds 1..2 --check-determinism
expect 0 ' passed, 0 failed' run --node "$node" --known "$here/known.txt" --seeds 1..200 --nodes 5 --no-shrink --max-undecided 3

# finds REASON SIGNATURE OPTION... - without the entries that have this reason, a campaign fails with the signature.
finds() {
    grep -vF "| $1" "$here/known.txt" | sed 's,findings/[a-z-]*\.scn,,' >others.txt
    signature=$2
    shift 2
    expect 1 "$signature" run --node "$node" --known others.txt --seeds 1..3000 --no-shrink --max-undecided 3 \
        --check all,log-retention,match-truth,commit-quorum "$@"
}
finds 'A repeated batch deletes committed entries' 'explain log-retention/committed-entry-deleted@at-truncation' --set batch-max=1
# This bug needs a leader that is elected again, although its successor refuses to transfer leadership to it.
finds 'A reply of an earlier term' @never-stored --nodes 5
injected_bug_is_found 1..500 refuses-at-leader-change acknowledged/refused-but-executed

# One of three voters commits. That has the signature of a known finding, but not its conditions.
mkdir changed
cp -R "$node.d/pysyncobj" changed
sed -i '/if self.__raftMatchIndex\[node\] >= commitIdx:/,/break/s/count <= /count + 1 <= /' changed/pysyncobj/syncobj.py
! cmp -s changed/pysyncobj/syncobj.py "$node.d/pysyncobj/syncobj.py" || fail "the edit no longer applies to syncobj.py"
"$here/build.sh" minority --path changed
expect 1 "needs 'voters>=5'" run --node ./minority --known "$here/known.txt" --seeds 1..500 --no-shrink --check all,commit-quorum
older_findings_reproduce
