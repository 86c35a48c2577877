#!/bin/bash
# test.sh SERVER CLIENT [SECONDS] - three servers are killed at random for that time, one or several at once, while
# clients put values. Without SECONDS it takes 5, or 60 with FULL=1. No put that was acknowledged is lost, and none is executed twice.
set -eu
server=$(realpath "$1") client=$(realpath "$2")
seconds=${3:-$([ -n "${FULL:-}" ] && echo 60 || echo 5)}
# shellcheck source=examples/server/tests/ports.sh
. "$(dirname "$0")/tests/ports.sh"
work=$(mktemp -d)
pids=(0 0 0 0) writers=()

# Whatever ends the test, nothing goes on without it.
finish() {
    [ $? -eq 0 ] || { echo "FAILED; the log ends with:"; grep -v '^0 $' "$work/log" | tail || true; }
    touch "$work/end"
    for id in 1 2 3; do crash "$id"; done
    [ ${#writers[@]} -eq 0 ] || kill "${writers[@]}" 2>/dev/null || true
    rm -rf "$work"
}

start() { # ID
    local new=--new
    [ ! -d "$work/$1" ] || new=
    "$server" $new "$1" "$work/$1" "${ports[@]}" >>"$work/log" 2>&1 &
    pids[$1]=$!
}

crash() { # ID
    [ "${pids[$1]}" -ne 0 ] || return 0
    kill -9 "${pids[$1]}" 2>/dev/null || true
    wait "${pids[$1]}" 2>/dev/null || true
    pids[$1]=0
}

ask() { "$client" "${ports[@]}" "$@"; }

# Puts its values in groups, each with a session of its own. A group that ends early may have put one value more.
write() { # KEY
    while [ ! -e "$work/end" ]; do
        ask put "$1" $(seq 20) >>"$work/$1.done" 2>>"$work/log" || echo >>"$work/$1.unknown"
    done
}

trap finish EXIT

reserve_ports 3
for id in 1 2 3; do start "$id"; done
[ "$(ask get none)" = "0 " ]

keys=(key{1..16})
for key in "${keys[@]}"; do
    write "$key" >>"$work/log" 2>&1 &
    writers+=($!)
done
crashes=0
for ((end = SECONDS + seconds; SECONDS < end; )); do
    for id in 1 2 3; do
        [ $((RANDOM % 2)) -eq 0 ] || { crash "$id" && crashes=$((crashes + 1)); }
    done
    sleep "0.$((RANDOM % 5))"
    for id in 1 2 3; do [ "${pids[$id]}" -ne 0 ] || start "$id"; done
    # Every second time the servers get along before the next crash.
    [ $((RANDOM % 2)) -eq 0 ] || ask get none >>"$work/log"
done
touch "$work/end"
wait "${writers[@]}"
for id in 1 2 3; do crash "$id"; done

# One disk cannot read its log any more: the others bring it back.
for log in even odd; do dd if=/dev/zero of="$work/2/log.$log" bs=4096 count=4 conv=notrunc 2>>"$work/log"; done
for id in 1 2 3; do start "$id"; done

for key in "${keys[@]}"; do
    touch "$work/$key.unknown"
    acknowledged=$(wc -l <"$work/$key.done") unknown=$(wc -l <"$work/$key.unknown")
    read -r version _ < <(ask get "$key")
    echo "$key: $acknowledged puts acknowledged, $unknown unknown, $version executed"
    [ "$version" -ge "$acknowledged" ] && [ "$version" -le $((acknowledged + unknown)) ] || exit 1
done
grep -q "^server 2: entries are lost" "$work/log"
echo "$crashes crashes"
