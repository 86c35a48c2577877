#!/bin/sh
# task_variations.sh RAFTSIM [SEEDS] - the declarations and the setting for nodes with tasks: a deferred status causes no false
# positive on the core, stalls reach the declared points and no others, and schedules can be turned off.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

library "$data/scheduled.c" node.so -ldl
tasks=8 deferred=16 points=32 seeds=1..${2:-100}
export INNER="${raftsim%/*}/examples/libcore.so" VARIATIONS STALL_POINTS POINT_LIMIT=40
set -- run --node ./node.so --no-shrink

# ---- a deferred status ----

VARIATIONS=$deferred
rejects 'a deferred status or stall points, but no tasks' "$@"
for level in 1 2 3; do exits 0 run --node hosted:raft+deferred-status --level $level --seeds "$seeds" --max-undecided 10 -v; done
lacks out commit-ahead-of-leader

# ---- stalls ----

VARIATIONS=$tasks STALL_POINTS=300
exits 0 "$@" --seeds 1..20
VARIATIONS=$((tasks + points))
for POINT_LIMIT in 40 290; do expect 1 'panic/panicked/schedule' "$@" --seeds 1..20; done
POINT_LIMIT=300
exits 0 "$@" --seeds 1..20
for STALL_POINTS in 31 4097; do rejects 'its stall_points must be from 32 to 4096' "$@"; done

VARIATIONS=$tasks POINT_LIMIT=0
expect 1 'panic/panicked/schedule' "$@" --seeds 1..20
exits 0 "$@" --seeds 1..20 --set schedules=off

# ---- the pipe protocol ----

# The status that this program defers is invalid, which shows once it is no longer deferred.
cat >program <<'END'
#!/bin/sh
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
END
chmod +x program
printf '%s\n' 'cluster 1' 'mode manual' 'propose n1 "a=1"' >once.scn
{ cat once.scn && echo 'propose n1 "b=2"'; } >twice.scn
rejects 'its stall_points must be from 32 to 4096' replay --node ./program once.scn
STALL_POINTS=64
exits 0 replay --node ./program once.scn
expect 1 'status.vote = 9' replay --node ./program twice.scn
finish
