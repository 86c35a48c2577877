#!/bin/sh
# junit.sh RAFTSIM - the JUnit files of campaigns, saved runs and scenarios are valid and count what happened.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq xmllint

# counts FILE TESTS FAILURES ERRORS
counts() {
    valid_junit "$1"
    matches "$1" "<testsuites name=\"raftsim\" tests=\"$2\" failures=\"$3\" errors=\"$4\".* time=\"[0-9]+\\.[0-9]{3}\">"
}

exits 0 run --seeds 1..20 --junit passed.xml
counts passed.xml 1 0 0
exits 1 run --node mutant:P03 --nodes 3 --seeds 1..5 --check promise-durable --keep-going --no-shrink --junit seeds.xml --format json
failed=$(query summary.failures)
counts seeds.xml $((failed + 1)) "$failed" 0
equal "$(grep -c '<failure type="promise-durable"' seeds.xml) $(grep -c 'name="seed=' seeds.xml)" "$failed $failed" "failed seeds"
attached=$(sed -n 's/.*\[\[ATTACHMENT|\(.*\)\]\].*/\1/p' seeds.xml | head -n 1)
exits 3 replay "$attached" --junit saved.xml
counts saved.xml 1 1 0
exits 2 run --nodes 9 --set spares=56 --junit setting.xml
has setting.xml '<failure type="setting"'

printf 'mode manual\ntimeout n1\nsettle\nexpect leader n1\n' >good.scn
printf 'mode manual\ntimeout n1\nsettle\nexpect leader n2\n' >bad.scn
exits 1 replay bad.scn good.scn --junit scenarios.xml
counts scenarios.xml 2 1 0
has scenarios.xml '<failure type="unmet" message="expected leader n2, but n1 leads term 1">'

# A file that cannot be read is an error, and one that needs a missing capability is skipped.
printf 'timout n1\n' >wrong.scn
exits 2 replay good.scn wrong.scn missing.scn --junit unread.xml
counts unread.xml 3 0 2
has unread.xml 'type="unreadable" message="wrong.scn:1:1: '
exits 2 replay missing.scn --junit none.xml
counts none.xml 1 0 1
printf 'mode manual\nset pre-vote on\ntimeout n1\n' >pre-vote.scn
exits 0 replay good.scn pre-vote.scn --node naive --junit skipped.xml
valid_junit skipped.xml
has skipped.xml 'tests="2" failures="0" errors="0" skipped="1"'

expect 2 '--junit: cannot write no/such/place.xml: No such file' run --junit no/such/place.xml
expect 2 '--junit: cannot write no/such/place.xml: No such file' replay good.scn --junit no/such/place.xml
finish
