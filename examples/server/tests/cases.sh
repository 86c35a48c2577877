#!/bin/bash
# cases.sh SERVER CLIENT [CASE]... - tests single behaviours of the example server, on loopback. The cases mostly wait for
# elections, so they run in parallel. SERVER is linked with short_writes.c.
#
# released/2ea235f.tar.gz has directories that the server of that commit wrote before it was killed. Never renew it.
#   one      a single server: 70 puts that a snapshot mostly covers, two later ones, a retried put, and one of an expired session
#   three/N  three servers: the first 72 of those puts, all of which server 3 missed
# shellcheck disable=SC2317 # The cases are called by name.
set -u
server=$(realpath "$1") client=$(realpath "$2") here=$(dirname "$(realpath "$0")")
shift 2
# shellcheck source=examples/server/tests/ports.sh
. "$here/ports.sh"
# The cases have time limits and cut no power, so they prefer a file system whose syncs never wait for the writes of other programs.
work=$(mktemp -d -p /dev/shm 2>/dev/null || mktemp -d)
trap 'rm -rf "$work"' EXIT

fail() { echo "FAILED: $case: $*"; tail -n 3 log; exit 1; }
same() { [ "$1" = "$2" ] || fail "got '$1', expected '$2'"; }
ask() { timeout 20 "$client" "${ports[@]}" "$@"; }

start() { # [--new] ID DIRECTORY
    local id=${*: -2:1}
    "$server" "$@" "${ports[@]}" >>log 2>&1 &
    pids[id]=$!
    until is_bound "${ports[id - 1]}"; do
        kill -0 "${pids[id]}" 2>/dev/null || fail "the server has exited"
        sleep 0.01
    done
}

crash() { # ID...
    for id; do
        kill -9 "${pids[id]}"
        wait "${pids[id]}"
        unset "pids[id]"
    done 2>/dev/null
}

# ---- requests and replies byte by byte, in hexadecimal, through a socket to server 1 ----

connect() { exec 3<>"/dev/udp/127.0.0.1/${ports[0]}"; }
le() { for ((i = 0; i < $1; i++)); do printf %02x $(($2 >> 8 * i & 255)); done; } # BYTES NUMBER
hex() { od -An -v -tx1 | tr -d ' \n'; }
text() { { printf %s "$2"; head -c "$1" /dev/zero; } | head -c "$1" | hex; } # BYTES TEXT

send() { # ID TYPE SESSION SERIAL KEY VALUE
    local bytes
    bytes=$(le 8 "$1")$(le 4 "$2")$(le 4 0)$(le 8 "$3")$(le 8 "$4")$(text 32 "$5")$(text 64 "$6")
    # shellcheck disable=SC2001 # Each pair of digits becomes an escape.
    printf %b "$(sed 's/../\\x&/g' <<<"$bytes")" >datagram
    cat datagram >&3
}
receive() { timeout "${1:-10}" dd bs=512 count=1 status=none <&3 | hex; } # [SECONDS]
status() { local reply; reply=$(receive); echo "${reply:16:8}"; }

open_session() {
    send 1 0 0 0 "" ""
    local reply
    reply=$(receive)
    echo $((0x${reply:34:2}${reply:32:2}))
}

# ---- the cases ----

each_retry_of_a_read_gets_one_reply() {
    start --new 1 d
    ask get k >/dev/null
    connect
    for _ in 1 2 3; do send 7 2 0 0 k ""; done
    for _ in 1 2 3; do same "$(status)" 00000000; done
    same "$(receive 0.3)" ""
}

# The election takes 0.6 to 1.2 s. The rest of the limit is for a busy machine.
a_read_after_a_restart_waits_only_for_the_election() {
    start --new 1 d
    ask put k v >/dev/null
    for _ in 1 2 3; do
        crash 1
        start 1 d
        same "$(timeout 3 "$client" "${ports[@]}" get k)" "1 v"
    done
}

concurrent_clients_keep_their_sessions() {
    reserve_ports 3
    for id in 1 2 3; do start --new "$id" "d$id"; done
    ask get k >/dev/null
    local clients=()
    for c in $(seq 64); do
        ask put k 1 2 3 4 5 >"out$c" 2>>log &
        clients+=($!)
    done
    for pid in "${clients[@]}"; do wait "$pid" || fail "a client has failed"; done
    same "$(ask get k)" "320 5"
}

# The 200 puts of another client move the session into a snapshot.
a_retry_is_not_executed_again_after_a_restart() {
    start --new 1 d
    ask get k >/dev/null
    connect
    session=$(open_session)
    send 2 1 "$session" 1 k v
    same "$(status)" 00000000
    # shellcheck disable=SC2046 # Each number is a value.
    ask put other $(seq 200) >/dev/null
    crash 1
    start 1 d
    same "$(ask get k)" "1 v"
    send 2 1 "$session" 1 k v
    same "$(status)" 00000000
    send 3 1 "$session" 2 k w
    same "$(status)" 00000000
    send 2 1 "$session" 1 k v # This late copy is older than the last put of its session.
    same "$(status)" 02000000
    send 4 1 99999 1 k x # An unknown session counts as expired.
    same "$(status)" 02000000
    send 5 1 "$(open_session)" 0 k x # The serial 0 must not be acknowledged as a retry.
    same "$(status)" 04000000
    same "$(ask get k)" "2 w"
}

long_keys_and_values_are_refused() {
    start --new 1 d
    key=$(printf %031d 0) value=$(printf %063d 0)
    same "$(ask put "${key}x" v 2>&1; echo $?)" $'client: the key has 32 bytes; the limit is 31\n2'
    same "$(ask get "${key}x" 2>&1; echo $?)" $'client: the key has 32 bytes; the limit is 31\n2'
    same "$(ask put "$key" v "${value}x" 2>&1; echo $?)" $'client: the value has 64 bytes; the limit is 63\n2'
    ask put "$key" "$value" >/dev/null
    connect
    send 1 1 0 0 "${key}x" v
    same "$(status)" 04000000
    send 2 1 0 0 "$key" "${value}x"
    same "$(status)" 04000000
    same "$(ask get "$key")" "1 $value"
}

a_short_write_is_continued() {
    SHORT_WRITES=1 start --new 1 d
    same "$(ask put k v)" v
    crash 1
    start 1 d
    same "$(ask get k)" "1 v"
}

# The limit of 10 KiB cuts the first write short, and makes the next one fail.
a_failed_write_names_its_cause() {
    (trap '' XFSZ; ulimit -f 10; LC_ALL=C exec timeout 10 "$server" --new 1 d "${ports[@]}") 2>log
    same "$?: $(cat log)" "1: server: cannot write: File too large"
}

a_directory_may_end_in_a_slash() {
    start --new 1 d//
    same "$(ask put k v)" v
    crash 1
    "$server" --new 1 d/ "${ports[@]}" 2>>log && fail "--new has replaced a directory"
    start 1 d/
    same "$(ask get k)" "1 v"
}

requests_replies_and_the_log_are_little_endian() {
    start --new 1 d
    ask get k >/dev/null
    connect
    session=$(open_session)
    send 0x0102030405060708 1 "$session" 0x0a0b k v
    same "$(receive | head -c 24)" 080706050403020100000000
    send 0x1112131415161718 2 0 0 k ""
    reply=$(receive)
    same "${reply:0:24} ${reply:48:20}" "181716151413121100000000 01000000000000007600"
    cat d/log.* | hex | grep -q "080706050403020101000000........$(le 8 "$session")0b0a0000000000006b00" ||
        fail "the log does not hold the request"
}

the_directory_of_release_2ea235f_opens() {
    tar -xzf "$here/released/2ea235f.tar.gz"
    for _ in old new; do # The first start rewrites the directory.
        start 1 one
        same "$(for key in in-snapshot in-log retried expired; do ask get "$key"; done)" $'70 70\n2 b\n1 once\n0 '
        crash 1
    done
    same "$(cat log)" ""
}

# Server 3 needs the old snapshot from server 1. Then it is the only one that has the newest entry, so it must lead.
a_snapshot_of_release_2ea235f_is_transferred() {
    tar -xzf "$here/released/2ea235f.tar.gz"
    reserve_ports 3
    for id in 1 3; do start "$id" "three/$id"; done
    same "$(ask put in-log c)" c
    crash 1
    start 2 three/2
    same "$(ask get in-snapshot) $(ask get in-log)" "70 70 3 c"
    same "$(cat log)" ""
}

[ $# -gt 0 ] || set -- each_retry_of_a_read_gets_one_reply a_read_after_a_restart_waits_only_for_the_election \
    concurrent_clients_keep_their_sessions a_retry_is_not_executed_again_after_a_restart long_keys_and_values_are_refused \
    a_short_write_is_continued a_failed_write_names_its_cause a_directory_may_end_in_a_slash \
    requests_replies_and_the_log_are_little_endian the_directory_of_release_2ea235f_opens \
    a_snapshot_of_release_2ea235f_is_transferred
running=()
for case; do
    (
        pids=()
        trap 'crash "${!pids[@]}"' EXIT
        mkdir "$work/$case" && cd "$work/$case" && touch log || exit 1
        reserve_ports 1
        "$case"
        echo "ok: $case"
    ) &
    running+=($!)
done
result=0
for pid in "${running[@]}"; do wait "$pid" || result=1; done
exit $result
