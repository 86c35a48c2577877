#!/bin/sh
# settings.sh RAFTSIM - --set, scenarios and saved runs accept the same settings in the same syntax.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

# The readable form and the plain numbers give the same campaign, and JSON has the numbers.
exits 0 run --seeds 1..5 --format json --set heartbeat=20000 --set pre-vote=10 --set snapshot=2000 --set drift=25 \
    --set latency-min=1000 --set latency-max=1500
plain=$(query 'summary | [.digest, .set, .options] | tojson')
expect_json 0 'summary.set.heartbeat == 20000' run --seeds 1..5 --set heartbeat=20ms --set pre-vote=n1,n3 --set snapshot=2KB \
    --set drift=2.5% --set latency=1ms..1.5ms
equal "$(query 'summary | [.digest, .set, .options] | tojson')" "$plain" "the campaign"
prints "--set heartbeat=20ms --set pre-vote=n1,n3 --set snapshot=2KB --set drift=2.5%"

# Every listed setting takes its listed default in both places.
exits 0 list settings
mv out defaults
has defaults "election-timeout"
while read -r name value _; do
    exits 0 run --seed 1 --steps 20 --set "$name=$value"
    printf 'set %s %s\n' "$name" "$value" >>all.scn
done <defaults
printf 'run until leader any within 10s\n' >>all.scn
exits 0 replay all.scn

# Settings that campaigns draw also take effect in a scenario.
printf '%s\n' 'set nodes 4' 'set spares 1' 'set client 5000' 'set clients 2' 'set pre-vote n1,n3' 'run 2s' \
    'expect commit n1 >= 50' >clients.scn
exits 0 replay clients.scn
edit clients.scn idle.scn '/^set client /d'
exits 1 replay idle.scn
expect 3 "pre-vote" replay clients.scn --node naive
prints "skip"

exits 0 list config
matches out '^heartbeat +100us\.\.60s +Interval'
rejects "for heartbeat; expected 100us..60s" run --set heartbeat=20KB
rejects "unknown setting 'luck'" run --set luck=1

exits 0 run --seed 1 --set pre-vote=1
has err "warning: --set pre-vote selects only n8"
printf 'cluster 3..5\nset pre-vote 1\n' >mask.scn
exits 0 replay mask.scn
has err "warning: mask.scn:2: pre-vote selects only n8, but the cluster ends at n5"
exits 0 run --seed 1 --set disk=manual
has err "warning: --set disk=manual has no effect"

# A saved run holds plain numbers, and also reads the readable form.
expect 1 "--set heartbeat=20ms" run --node mutant:C01 --seeds 1..5000 --set heartbeat=20000 --no-shrink
gzip -dc raftsim-out/*.run >plain.run
edit plain.run readable.run 's/^heartbeat 20000$/heartbeat 20ms/'
expect 1 "violation" replay readable.run
finish
