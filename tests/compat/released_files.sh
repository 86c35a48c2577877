#!/bin/sh
# released_files.sh RAFTSIM - the files that each release saved still open. The directory `released` holds them unedited.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
released=$root/tests/compat/released

# These campaigns ran the seeds 1..20 with --continue.
for file in "$released"/*/continue; do
    cp "$file" .
    expect_json 0 'summary | [.seed_first, .seed_last] == [21, 40]' run --seeds 1..20 --continue continue
done

for release in ab5d47ce dabf38cc 2429cd91 5884eeef e3e6a047 b1f9f759 3ba52132 3a06f157 97df766b; do
    expect 0 "$(cat "$released/$release/shards/held.digest")" merge -v "$released/$release"/shards/*.json

    # This entry has a condition, and a rate that --update-rates wrote. It accepts the bug of P07, and not another with its signature.
    set -- --seeds 1..50 --check vote-once --no-shrink --known "$released/$release/known.txt"
    # The test of the condition shrinks runs, which takes seconds. The entries between the first and the last differ only in their rates.
    if is_full || [ $release = ab5d47ce ] || [ $release = 97df766b ]; then expect_json 0 'summary.known > 0' run --node hosted:P07 "$@"; fi
    expect 1 "needs 'install'" run --node hosted:E03 "$@"
done

# These are the known-findings files of the adapters, with their scenarios.
for archive in "$released"/*/adapters.tar.gz; do
    rm -rf adapters && tar -xzf "$archive"
    for file in adapters/*/known*.txt; do exits 0 merge "${archive%/*}"/shards/*.json --known "$file"; done
done

# Stored files may have every signature and setting that a release has listed.
for topic in signatures settings; do
    exits 0 list $topic
    awk '{ print $1 }' out | sort -u >current
    equal "$(awk '{ print $1 }' "$released"/*/lists/$topic | sort -u | comm -23 - current | xargs)" "" "the missing $topic"
done

# These shards of `run --base` keep their verdicts. In the first campaign both builds had the bug, and in the second only the node.
for base in "$released"/*/base; do
    # From 0.7.0 on, no seed has passed, which is inconclusive.
    case $base in */dabf38cc/* | */2429cd91/*) count=1 status=0 ;; *) count=4 status=3 ;; esac
    expect_json $status "summary.base.signatures | length == $count and all(.status == (if .both + .only_node > 0 then \"old\" else \"not-seen\" end))" \
        merge "$base"/old-*.json
    expect 1 "signatures: 2 new, 0 undecided, 0 fixed, 0 old" merge "$base"/new-*.json
    matches out '(violation |kept ")leader-completeness'
done

# These campaigns have found the bug of P03.
for file in "$released"/*/campaign.summary; do
    rm -rf campaign && mkdir campaign && cp "$file" campaign
    exits 0 report campaign
    has campaign/index.html "promise-durable/"
done

# These campaigns have run a server with a decoder.
decoded=$released/3ba52132/decoded
expect 0 "$(cat "$decoded/held.digest")" merge -v "$decoded"/held-*.json
prints "one leader per term" "commits by a quorum" "comparison of checksums 8" "join 1"
expect 1 "signatures: 1 new, 0 undecided, 0 fixed, 0 old" merge "$decoded"/new-*.json
prints "leader-completeness/grants-stale-log"
rm -rf campaign && mkdir campaign && cp "$decoded/campaign.summary" campaign
exits 0 report campaign
has campaign/index.html "leader-completeness/grants-stale-log"
for decoded in "$released/3a06f157/decoded" "$released/97df766b/decoded"; do
    expect 0 "$(cat "$decoded/held.digest")" merge -v "$decoded"/held-*.json
    prints "commits by a quorum (57 cases)" "comparison of checksums 4"
done

# has_finding DIRECTORY STATUS CONDITION - the finding of its shard meets the condition, and the page of its campaign has the same signature.
has_finding() {
    expect_json "$2" "finding | $3" merge "$released/$1/shard.json"
    signature=$(query finding.signature)
    rm -rf campaign && mkdir campaign && cp "$released/$1/campaign.summary" campaign
    exits 0 report campaign
    has campaign/index.html "$signature"
    has campaign/index.html "<p>failed</p>" # These records have no verdicts.
}
has_finding 97df766b/suspect 3 '.kind == "suspect" and .signature == "vote-once/vote-forgotten"'
has_finding 97df766b/harm 1 '.signature == "commit-quorum/old-term-entry" and .harm_signature == "leader-completeness/elected-without-entry"'
has_finding 97df766b/denied 1 '.kind == "aborted" and .signature == "aborted/SIGABRT/denied call: unlink"'
# The entry accepts the finding, but the shard has stopped there.
expect_json 3 'summary | .known == 1 and .failures == 0' merge "$released/97df766b/denied/shard.json" --known "$released/97df766b/denied/known.txt"

for name in P01 T03; do expect_json 0 '.[0].outcome == "held"' replay "$released/f9b74b4/$name.scn"; done
# This one expects a false positive: both of its nodes have acknowledged the entry of an earlier term, so the commit is safe.
expect_json 1 '.[0] | .statement == "expect violation commit-quorum" and .steps == 60 and (.text | endswith("every check held"))' \
    replay "$released/f9b74b4/C01.scn"

# Saved runs without actions and inputs of the fuzzer name their build. They may end differently now, which is exit code 3.
for file in "$released"/*/*.run "$released"/*/input; do
    case $file in */51d4a56/* | */f9b74b4/* | */input) ;; *) continue ;; esac
    "$raftsim" replay "$file" >out 2>err
    status=$?
    [ $status -eq 1 ] || [ $status -eq 3 ] || fail "replay $file: exit $status"
    has err "saved by build"
done
expect 3 "does not reproduce the run" report "$released/51d4a56/C01.run" -o page.html
expect 3 "nothing to shrink" shrink "$released/51d4a56/C01.run"

# Saved runs with actions end as they did.
for file in "$released/0.2.0/P01.run" "$released"/*/P03.run "$released"/*/fuzz.run; do
    expect_json 3 'finding | .kind == "suspect" and .check == "promise-durable"' replay "$file"
done
expect 0 'kept "promise-durable/' shrink "$released/0.2.0/P03.run"
expect 0 "reproduced the expected violation" replay "$released/3a06f157/P03.scn"
still_fails "$released/97df766b/P03.scn"

# The checksum in its last line shows that raftsim has written this scenario, so only an edit keeps it from being replaced.
cp "$released/97df766b/P03.scn" unedited.scn
edit unedited.scn edited.scn 's/^heal$/heal  # mine/'
exits 0 shrink "$released/0.2.0/P03.run" -o unedited.scn
exits 2 shrink "$released/0.2.0/P03.run" -o edited.scn

# The inputs of these corpora are plans, and scenarios with edits. A plan of another build is undecided if it passes.
for corpus in "$released/3a06f157/corpus" "$released/97df766b/corpus"; do
    exits 0 replay "$corpus"/actions/* --expect pass
    for file in "$corpus"/choices/*; do
        build=$(head -n 1 "$file" | cut -d ' ' -f 3)
        if "$raftsim" --version | grep -qF "$build"; then exits 0 replay "$file"; else expect 3 "replayed as 'held'" replay "$file"; fi
    done
done
finish
