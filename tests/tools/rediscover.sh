#!/bin/sh
# rediscover.sh RAFTSIM - the runner of the rediscovery benchmark, on a library whose releases are variations of the naive node.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3

# Version 1 dies at the first proposal, 2 still does, and 3 has the fix.
build_node aborts_at_proposal 1.so
cp 1.so 2.so
build_node naive 3.so
mkdir -p "my adapters/toy" "my adapters/other" "my adapters/tables"
cp -R "$root/adapters/scripts" "my adapters"
for name in toy other; do
    echo sh=dash >"my adapters/$name/needs"
    # shellcheck disable=SC2016 # The script expands them.
    printf '#!/bin/sh\ncp "%s/$3.so" "$1"\n' "$work" >"my adapters/$name/build.sh"
    chmod +x "my adapters/$name/build.sh"
done
printf 'cluster 3\nmode manual\ntimeout n1\nsettle\npropose n1 "x=1"\nexpect death\n' >"my adapters/toy/dies.scn"
printf 'cluster 3\nmode manual\ntimeout n1\n' >"my adapters/toy/harmless.scn"
grep -v death "my adapters/toy/dies.scn" >"my adapters/toy/survives.scn"

# rows ROW... - writes the data file, with commas for tabs.
rows() { printf '%s\n' "# A comment." "" "$@" | tr , '\t' >"my adapters/tables/bugs.tsv"; }
# rediscover CODE ARGUMENT... - also writes the output to the file `table`, with commas for tabs.
rediscover() {
    code=$1
    shift
    command_exits "$code" "$root/tools/benchmarks/rediscover.py" --raftsim "$raftsim" --data "my adapters/tables/bugs.tsv" "$@"
    tr '\t' , <out >table
}
url=https://example.org dies='aborted/SIGABRT/*'

# ---- hits ----

rows "toy,1,3,$url/a,$dies,Fixed bug.,toy/dies.scn,-" "toy,1,2,$url/b,$dies,Bad fix,toy/dies.scn,-" \
    "toy,1,open,$url/c,$dies,Unread,toy/dies.scn,Another cause." "other,2,open,$url/d,$dies,Open,toy/dies.scn,-"
rediscover 0
prints "3 of 4 (75 %)" "gone with the fix: 1 of 2"
matches table '^toy,Fixed bug,1,found at seed [0-9]+,[0-9]+\.[0-9],3,gone in 100 seeds$'
matches table '^toy,Bad fix,.*,2,the scenario still fails$'
matches table '^toy,Unread,1,missed \(seed [0-9]+ has the signature\),-,open,-$'
equal "$(grep -c 'campaign on toy 1$' err)" 1 "the campaigns on a shared release"

# A name selects the rows of one library.
rediscover 0 other
prints "1 of 1 (100 %)"

# ---- misses ----

rows "toy,1,3,$url/a,-,Unseen,toy/survives.scn,It is harmless." "toy,3,1,$url/b,-,Reversed,toy/survives.scn,It is harmless."
rediscover 1
matches table '^toy,Unseen,1,missed: no check reports it,-,3,the scenario passes$'
matches table '^toy,Reversed,3,error: the scenario does not show the bug on 3,'
lacks err "campaign on"

rows "toy,1,open,$url/a,$dies,Absent,toy/dies.scn,It needs luck."
echo '--profile none # A comment.' >"my adapters/toy/rediscovery-options"
rediscover 1 --seconds 0.2
prints "--profile 'none'" "error: the campaign on 1 fails with status 2"
echo '--set client=0' >"my adapters/toy/rediscovery-options"
rediscover 0 --seconds 0.2
rm "my adapters/toy/rediscovery-options"
prints "Found within 0.2 CPU seconds: 0 of 1 (0 %)"
matches table '^toy,Absent,1,missed in [0-9,]+ seeds,'

# ---- errors do not stop the other rows ----

rows "toy,9,3,$url/a,$dies,A,toy/dies.scn,-" "toy,1,9,$url/b,$dies,B,toy/dies.scn,-" "toy,1,3,$url/c,$dies,C,toy/harmless.scn,-"
rediscover 1
matches table '^toy,A,9,error: 9 does not build,'
matches table '^toy,B,1,found at seed [0-9]+,.*,9,error: 9 does not build$'
matches table '^toy,C,1,error: the scenario does not show the bug on 1,'

# ---- invalid input ----

# malformed TEXT ROW... - the rows are rejected in one line.
malformed() {
    text=$1
    shift
    rows "$@"
    rediscover 2
    equal "$(cat out err)" "rediscover: my adapters/tables/bugs.tsv$text" "the error"
}
good="toy,1,3,$url,$dies,A,toy/dies.scn,-"
malformed ":3: expected 8 columns that are separated by tabs and not empty" "toy,1,3,$url,$dies,A"
malformed ":3: unknown adapter 'none'" "none,1,3,$url,$dies,A,toy/dies.scn,-"
malformed ":3: invalid version '3 or 4'" "toy,1,3 or 4,$url,$dies,A,toy/dies.scn,-"
malformed ":3: the affected version must be a release without the fix" "toy,1,1,$url,$dies,A,toy/dies.scn,-"
malformed ":3: 'issue 5' is not the URL of a report" "toy,1,3,issue 5,$dies,A,toy/dies.scn,-"
malformed ":3: the pattern '*' does not start with the name of a check" "toy,1,3,$url,*,A,toy/dies.scn,-"
malformed ":3: the scenario 'toy/none.scn' does not exist" "toy,1,3,$url,$dies,A,toy/none.scn,-"
malformed ":3: a row needs a pattern, or the reason of a miss" "toy,1,3,$url,-,A,toy/dies.scn,-"
malformed ":4: the row repeats an earlier one" "$good" "$good"
malformed " has no rows"
rows "$good"
rediscover 2 other
prints "has no rows of 'other'"

# The project's own rows are valid: the unknown name is the first error.
command_exits 2 "$root/tools/benchmarks/rediscover.py" --raftsim "$raftsim" none
prints "published.tsv has no rows of 'none'"
finish
