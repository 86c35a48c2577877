#!/bin/sh
# campaign_resume.sh RAFTSIM - `run --continue` resumes at the next seed, and loses no seed when a campaign is killed.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq

resumes_at() { expect_json 0 "summary | .seed_first == $1 and .runs == 10" run --steps 10 --seeds 11..20 --continue nightly; }
refused() { expect 2 "$1" run --steps 10 --seeds 11..20 --continue nightly; }
# The campaign holds its lock by the time that it has a worker.
start_campaign() {
    start "$raftsim" run --time 1h --continue nightly
    wait_for children "$pid" >/dev/null
    [ -e nightly.running ] || fail "a running campaign has no lock file"
}
# Its workers share the lock, and exit a moment after the campaign is killed.
# shellcheck disable=SC2317 # wait_for calls it.
is_dead() { ! grep -qs '^State:[[:space:]]*[^Z[:space:]]' "/proc/$1/status"; }

resumes_at 11
resumes_at 21
equal "$(cat nightly)" 31 "the next seed"
[ ! -e nightly.running ] || fail "the lock file was not removed"

start_campaign
refused "another run"
workers=$(children "$pid")
kill -KILL "$pid"
ends_with 137
for worker in $workers; do wait_for is_dead "$worker"; done
resumes_at 31
has err "restarting at seed 31"
resumes_at 41
is_empty err

# The next seed cannot be saved, because a directory has taken the place of the file.
start_campaign
mv nightly kept && mkdir nightly
kill "$pid"
ends_with 130
has err "at seed 51"
rmdir nightly && mv kept nightly
resumes_at 51
has err "restarting at seed 51"

printf '\357\273\27771\r\n' >nightly
resumes_at 71

echo "12 monkeys" >nightly
refused "expected one line with a seed number"
equal "$(cat nightly)" "12 monkeys" "a file that raftsim did not write"
: >nightly
refused "expected one line with a seed number"
expect 2 "cannot be used with --shard" run --continue nightly --shard 1/2
expect 2 "nowhere/nightly" run --continue nowhere/nightly
finish
