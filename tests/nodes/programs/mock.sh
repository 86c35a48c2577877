#!/bin/sh
# mock.sh - a node that only sets a timer, and runs the commands $ON_TIMER when that fires, as it does in every run. $HELLO holds
# further members of its first line. If the test lets nodes write, each process adds its id to the file `pids`.
case ${LD_PRELOAD:-} in *other_landlock*) echo $$ >>pids ;; esac
say() { printf '%s\n' "$@" >&4; }
say "${BEFORE_HELLO:-}"'{"call":"hello","version":'"${PROTOCOL:-1}${HELLO:+,$HELLO}}"
while read -r line <&3; do
    case $line in
    *'"event":"start"'*) say '{"call":"set_timer","timer":"18446744073709551615","delay_us":1000}' ;;
    *'"timer":"18446744073709551615"'*) eval "${ON_TIMER:-}" ;;
    esac
    say '{"call":"end"}'
done
