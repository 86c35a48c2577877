#!/bin/sh
# defers.sh - a program that defers an invalid status from one proposal to the next. It declares $STALL_POINTS.
echo '{"call":"hello","version":1,"level":1,"variations":["tasks","deferred_status"],"stall_points":'"$STALL_POINTS}" >&4
end='{"call":"end"}'
while read -r line <&3; do
    case $line in
    *'"event":"start"'*) printf '%s\n' '{"call":"set_timer","timer":1,"delay_us":1000}' '{"call":"end"}' >&4 ;;
    *'"event":"propose"'*)
        [ "$end" = '{"call":"end"}' ] && end='{"call":"end","status":{"vote":9},"is_deferred":true}' || end='{"call":"end"}'
        echo "$end" >&4
        ;;
    *) echo '{"call":"end"}' >&4 ;;
    esac
done
