#!/bin/sh
# server_tcp.sh RAFTSIM - each setting makes an executable's TCP as harsh as that of Linux. Without it, a scenario has the kinder one.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3
cp "$programs/peers.py" .

# play CASE SETTING STATEMENTS
play() {
    describe "python3 -S /project/peers.py $1 {id}"
    printf '%s\n' 'cluster 2' 'set tcp-model linux' 'set election-timeout 1s..2s' "$2" "$3" | sed 's/; /\n/g' >case.scn
    simulate case.scn
}

while IFS='|' read -r name setting statements harsh kind; do
    play "$name" "set $setting" "$statements" && has simulated "$harsh"
    play "$name" '' "$statements" && has simulated "$kind"
done <<'END'
full|socket-buffer 16384|run 2s|sent 16384 Resource temporarily unavailable|sent 1048576 1
transfer|socket-buffer 4096|run 4s|received 1048576|received 1048576
backoff|tcp-timers linux|at 1s isolate n2; at 31s heal; run 30s|late|soon
keep-alive|tcp-timers linux|set tcp-model silent; at 1s stop n2; at 2s end faults; run 20s|read: no answer|read: Connection timed out
no-reuse|tcp-timers linux|run 2s; crash n2 keep 99; restart n2; run 1s|bind: Address already in use|accepted
pause|pause-model process|at 1s pause n2; run 20s|read: no answer|read: Connection timed out
pause|pause-model process|at 1s pause n2; run 4s|dial: True|dial: no answer
END

play reuse 'set tcp-timers linux' 'run 2s; crash n2 keep 99; restart n2; run 1s' && lacks simulated 'in use'
play no-reuse 'set tcp-timers linux' 'run 62s; crash n2 keep 99; restart n2; run 1s' && lacks simulated 'in use'

play pause 'set pause-model process' 'at 1s pause n2; pause n2 until 9s machine; run 4s' && has simulated 'dial: no answer'
play pause 'set pause-model process' 'at 1s pause n2; pause n2 until 1500ms machine; run 4s' && has simulated 'dial: True'

# A connection is accepted only after the whole handshake, even if a part of that must be repeated.
play one-way 'set tcp-timers linux' 'cut n2 -> n1; run 5s' && lacks simulated accepted
play one-way '' 'cut n2 -> n1; run 5s' && has simulated accepted
play one-way 'set tcp-timers linux' 'cut n2 -> n1; run 2s; heal; run 5s' && has simulated accepted
finish
