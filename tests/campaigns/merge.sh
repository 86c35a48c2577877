#!/bin/sh
# merge.sh RAFTSIM - `merge` adds up shards to the result of one campaign, and fails if any shard is missing, corrupt or foreign.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# merge CODE TEXT ARGUMENT... - checks the exit code and a text, and that JUnit and the last line agree with the code.
merge() {
    code=$1 text=$2
    shift 2
    rm -f verdict.xml
    expect "$code" "$text" merge --junit verdict.xml "$@"
    valid_junit verdict.xml
    junit=red line=red expected=red
    [ "$code" -ne 0 ] || expected=green
    ! grep -q '<testsuites .* failures="0" errors="0"' verdict.xml || junit=green
    ! tail -n 1 out | grep -q ' passed, 0 failed (' || line=green
    equal "$junit $line" "$expected $expected" "JUnit and the last line of merge $*"
}
# same FILE FILE - two outputs are equal apart from their times.
same() {
    for file; do sed '/^time of all/d; s/, [0-9.]* s)$/)/' "$file" >"$file.plain"; done
    diff "$1.plain" "$2.plain" || fail "the merged result differs from that of one campaign"
}
# change FILE FILTER - writes the records, changed by a jq filter, to the file `other`.
change() { jq -c "$2" "$1" >other || fail "jq $2 $1"; }

# ---- a passing campaign ----

campaign() { "$raftsim" run --seeds 5..104 --nodes 3..5 --steps 300 --set spares=0 "$@"; }
for i in 1 2 3; do campaign --sequences --shard $i/3 --format json >$i.json; done
campaign --sequences -v >one
merge 0 "seeds 5..104" -v 3.json 1.json 2.json
same one out
is_empty err
[ ! -e raftsim-out ] || fail "a merge without findings created its directory"
merge 3 "shard 2 of 3 is missing" 1.json 3.json
prints "--shard 2/3"
merge 3 "--shard 2/3" 1.json
has verdict.xml "--shard 2/3"
has verdict.xml "--shard 3/3"
expect_json 3 'records("error")[0].kind == "missing-shard"' merge 1.json
merge 3 "::error title=missing-shard::shard 3 of 3" 1.json --github
change 1.json '.shards = 4294967295 | .runs = 1'
merge 3 "shards 2..4294967295 of 4294967295" other
merge 0 "twice, in 2.json and 2.json" -v 1.json 2.json 3.json 2.json
same one out

# ---- the notices of shards ----

# notified KIND EXIT OF_TOTALS - writes shard 2, after such a notice, to the file `other`.
notified() { change 2.json "{type: (if $2 == 0 then \"warning\" else \"error\" end), kind: \"$1\", text: \"a notice\", exit: $2, of_totals: $3}, ."; }
notified any-kind 0 false
merge 0 "warning: a notice" 1.json other 3.json
for status in 1 2 3 4 5; do
    notified worker $status false
    merge $status "a notice" 1.json other 3.json
done
notified undecided 3 true
merge 0 "100 passed" 1.json other 3.json
# A shard that has run again to its end settles an error of the machine, but not one of the node.
for pair in '5 0' '4 4'; do
    notified worker "${pair% *}" false
    jq -c 'if .type == "summary" then .runs = 1 | .ended = "failed" else . end' other >earlier
    merge "${pair#* }" "counted once" 1.json earlier 2.json 3.json
done

# ---- corrupt and foreign shards ----

: >empty
merge 3 "empty: no summary" 1.json empty 3.json
merge 2 "all shards are missing" empty
merge 2 "nowhere" 1.json nowhere
head -c 700 2.json >truncated
merge 3 "truncated:1: ignoring a truncated" 1.json truncated 3.json
has err "shard 2 of 3 is missing"
# The shard was run again, into another file or into the same one.
merge 0 "truncated:1: ignoring a truncated" -v 1.json truncated 2.json 3.json
same one out
{ cat truncated; echo; cat 2.json; } >again
merge 0 "seeds 5..104" -v 1.json again 3.json
same one out
change 2.json '.digest |= "x" + .[1:]'
merge 4 "different digests" 1.json 2.json other 3.json
has out " 0 failed, 1 error ("
change 2.json '.ended = "interrupted"'
merge 3 "shard 2 ended early (interrupted)" 1.json other 3.json
change 2.json '.covered = false'
merge 3 "too few seeds" 1.json other 3.json
change 2.json 'del(.failures)'
merge 2 "incompatible version" 1.json other 3.json
for time in '"long"' 1e30; do
    change 2.json ".recovery.worst = $time"
    merge 2 "incompatible version" 1.json other 3.json
done
# Shard 2 has 33 seeds. json-c would read the first two numbers as 2^64 - 1, and jq would round all three.
for name in runs steps; do
    sed "s/\"$name\":[0-9]*/\"$name\":18446744073709551621/" 2.json >other
    merge 2 "other: the summary has the number 18446744073709551621, which does not fit in 64 bits" 1.json other 3.json
done
sed 's/"steps":[0-9]*/"steps":18446744073709551615/' 2.json >other
merge 2 "other: the sum of steps over the shards does not fit in 64 bits" 1.json other 3.json
change 2.json '.notes = ["\"18446744073709551621"]'
merge 0 "100 passed" 1.json other 3.json
# impossible FILTER CAUSE - shard 2 is refused after this change.
impossible() {
    change 2.json "$1"
    merge 2 "other: the summary is impossible: $2" 1.json other 3.json
}
impossible '.runs = 35' "it counts 35 runs, but its shard has 33 seeds"
impossible '.runs = 32' "it counts 32 runs, but claims to have run all 33 seeds of its shard"
impossible '.known = 34' "known is 34, but it counts only 33 runs"
impossible '.steps = -1' "steps is -1, which is not a count"
impossible '.seed_last = 105' "its last seed is 105, but the campaign ends at seed 104"
change 2.json '.shard = 9'
merge 2 "shard number is out of range" 1.json other
change 2.json '.build = "0"'
merge 2 'other: belongs to another campaign: build is "0"' 1.json other
campaign --nodes 3 --shard 2/3 --format json >other
merge 2 'options is "--nodes 3 ' 1.json other
campaign --seeds 5..105 --shard 2/3 --format json >other
merge 2 "seed_end is 105, but 104 in 1.json" 1.json other
change 1.json 'del(.options)'
merge 2 "incompatible version" other
change 1.json '.sometimes = {"a new thing": 1} + .sometimes'
merge 2 "incompatible version" other
printf '{"type":"summary"' >other
for _ in $(seq 200); do printf ',"a":['; done >>other
merge 2 "truncated or malformed" other

# ---- findings ----

buggy() { "$raftsim" run --node mutant:P03 --nodes 3..5 --steps 100 --seeds 1..22 --keep-going "$@"; }
mkdir job-1 job-2
(cd job-1 && buggy --shard 1/2 --format json >part.json)
(cd job-2 && buggy --shard 2/2 --format json >part.json)
count=$(cat job-?/part.json | query 'findings | length' /dev/stdin)
[ "$count" -gt 2 ] || fail "only $count findings"
merge 1 "report:    job-" -v job-1/part.json job-2/part.json
buggy --no-shrink -v | sed -n '/^seeds 1..22,/,$p' >one.sum
sed -n '/^seeds 1..22,/,$p' out >all.sum
has all.sum digest
same one.sum all.sum
for file in raftsim-out/merged-*.scn; do
    still_fails "$file"
    for other in job-*/raftsim-out/*"${file#raftsim-out/merged}"; do
        [ "$(wc -l <"$file")" -le "$(wc -l <"$other")" ] || fail "$other is shorter than $file"
    done
done
equal "$(grep -c '<testcase' verdict.xml)" $((count + 1)) "the JUnit test cases"
has raftsim-out/merged.html 'href="../job-'
all_findings="findings | length == $count"
expect_json 1 "($all_findings) and summary != null" merge job-1/part.json job-2/part.json

# The findings of a shard that was killed before its summary count, and only once.
sed '$d' job-2/part.json >killed.json
expect_json 1 "$all_findings" merge job-1/part.json killed.json
prints "shard 2 of 2 is missing"
expect_json 1 "$all_findings" merge job-1/part.json killed.json job-2/part.json job-2/part.json
prints "counted once"
change killed.json '.build = "0"'
merge 2 "a different build" job-1/part.json other

# Findings are kept without any summary, and next to an unreadable file.
merge 1 "all shards are missing" killed.json
equal "$(grep -c 'name="seed=' verdict.xml)" "$(wc -l <killed.json)" "the findings without a summary"
merge 2 "nowhere: No such file" job-1/part.json nowhere
has out " such as seed "

# A summary that counts failures fails the merge even if their records are lost.
tail -n 1 job-1/part.json >summary.json
merge 1 "records are missing" summary.json job-2/part.json
sed 1d job-1/part.json >other
merge 1 "records are missing" other job-2/part.json
"$raftsim" run --node mutant:P01 --no-shrink --format json | tail -n 1 >other
merge 1 "records are missing" other
"$raftsim" merge other --format json >merged.json 2>err
merge 1 "records are missing" merged.json

# Records are found after the unterminated output of a state machine, after zero bytes, and after a log prefix.
build_node store
COMPLAINT=full CHATTER='{"applying": ' "$raftsim" run --machine ./store.so --seeds 1..12 -j 2 --keep-going --no-shrink \
    --format json >chatty.json 2>&1
{ printf 'x\000'; sed 's/^/[pod\/1] /' chatty.json; } >prefixed.json
for file in chatty.json prefixed.json; do
    merge 1 "machine-invariant" $file
    is_empty err
done

: >file
merge 5 "--out" job-1/part.json job-2/part.json --out file
expect 2 "--junit" merge job-1/part.json job-2/part.json --junit nowhere/all.xml

# ---- unedited shards of a release ----

released=$root/tests/compat/released/2ea235f/shards
merge 0 "seeds 1..40" -v "$released"/held-*.json
has out "$(cat "$released/held.digest")"
merge 3 "shard 1 of 2 is missing" "$released/held-2.json"
merge 1 "promise-durable in " "$released"/failed-*.json
is_empty err
released=$root/tests/compat/released/f0943179/shards
merge 0 "$(cat "$released/held.digest")" -v "$released"/held-*.json
finish
