#!/bin/sh
# hosted_findings.sh RAFTSIM - findings of a node of host.h shrink to plain scenarios, and every output shows its log lines, its
# backtrace, and nothing above its level.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
variant node
scenario=$root/scenarios/conformance/command.scn

# ---- a panic ----

export VARIANT="panics ticks"
signature=panic/panicked/IndexError-in-apply
set -- run --node ./node.so --nodes 3 --steps 300 --profile calm
expect 1 "lines omitted; -v prints them" "$@" --seed 1 --junit panic.xml
prints "at frame1 <main>" "at frame30 <main>" " explain $signature"
prints "Caused by: frame20" "at frame21 <main>"
lacks out frame15
lacks out frame22
has panic.xml "IndexError in apply"
shrunk=$(echo raftsim-out/*-panic.scn)
has "${shrunk%.scn}.html" "at frame15 &#60;main&#62;"
if grep -E '(^| )(timer|sync|continue) n[0-9]|disk manual' "$shrunk" >&2; then fail "the shrunk scenario has noise"; fi
expect 0 "reproduced the expected violation of panic" replay "$shrunk"
expect_json 1 ".[0] | .signature == \"$signature\" and (.backtrace | length) == 30" replay "$shrunk" --expect pass
expect 1 "at frame15 <main>" replay "${shrunk%.scn}.run" -v

# A scenario of 0.2.0 expects a panic as a death, and does not list its check.
edit "$shrunk" death.scn 's/^expect violation panic$/expect death/' '/^check /d;s/^cluster .*/&\ncheck contract/'
expect 0 "reproduced the expected crash" replay death.scn
VARIANT=ticks expect 1 "no node has died" replay death.scn
export VARIANT="panics ticks"

expect_json 1 '(finding.backtrace | length) == 30 and summary.level == 2 and summary.checks_off != []' "$@" --seed 1 --no-shrink

for shard in 1 2; do "$raftsim" "$@" --seeds 1..4 --shard $shard/2 --keep-going --no-shrink --format json >shard-$shard.json; done
expect 1 "$signature" merge shard-1.json shard-2.json
echo "$signature | a test" >known.txt
expect 0 "known: 4 x $signature" merge shard-1.json shard-2.json --known known.txt
expect 0 "4 known" "$@" --seeds 1..4 --known known.txt

# ---- recordings, upgrades and state machines ----

for VARIANT in "level0 seconds ticks" level1 ""; do
    exits 0 run --node ./node.so --seed 2 --steps 200 --export run.scn
    expect 0 "1 passed" replay run.scn
done
cp node.so other.so
exits 0 run --node ./node.so --upgrade ./other.so --machine kv --seeds 1..10 --steps 400
variant earlier 's/HOST_PROMPT_REPLICATION/0/' 's/HOST_FILE_ERRORS/0/'
exits 0 run --node ./earlier.so --upgrade ./node.so --seeds 1..10 --steps 400
rejects "declares the same" run --node ./node.so --upgrade ./earlier.so

# ---- log lines and levels ----

VARIANT="chatty level0"
expect 0 "| second line" replay "$scenario" --node ./node.so --trace
matches out '\| a long line: w0 .* w199 <end>$'
matches out 'n1 up \*a2 +n2 up a0'
lacks out "0/0"
expect_json 0 'records("action") | any(.log[1] == "second line") and all(.nodes[0] | keys == ["applied", "node", "role"])' \
    replay "$scenario" --node ./node.so --trace
printf 'mode manual\ntimeout n1\nsettle\npropose n1 "x"\nsettle\n' >short.scn
exits 0 report short.scn --node ./node.so --format mermaid -o run.mmd
has run.mmd "second line"
lacks run.mmd "of term"
exits 0 report "$scenario" --node ./node.so --format perfetto -o run.pftrace
has run.pftrace "second line"
lacks run.pftrace follower
rejects "needs level 2" report "$scenario" --node ./node.so --format raft-trace
printf 'mode manual\nexpect down n1\n' >down.scn
expect 1 "node  state  applied" replay down.scn --node ./node.so -v
VARIANT=level1
expect 1 "leader  applied" replay down.scn --node ./node.so -v
VARIANT=
exits 0 report "$scenario" --node ./node.so --format raft-trace -o run.ndjson
has run.ndjson SendAppendEntriesRequest
lacks run.ndjson '"match"'

# A node that panics as it first starts fails before any statement.
variant stillborn 's/^    recover(n);/&\n    host->panic(host, "Boom", "at once");/'
expect_json 1 'finding.signature == "panic/panicked/Boom"' run --node ./stillborn.so --seed 1
expect 0 "reproduced the expected violation" replay raftsim-out/stillborn*.scn

# ---- what needs more ----

rejects "cannot explore a node of host.h" explore --node ./node.so
rejects "cannot load a node" report "$scenario" --node ./node.so --play
printf 'mode manual\nset observe role\n' >lowered.scn
rejects "cannot explore at a lowered level" explore lowered.scn
finish
