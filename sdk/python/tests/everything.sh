# everything.sh - a part of run.sh: what the template does not use reaches the host, and comes back.
# shellcheck shell=sh disable=SC2154
cp "$sdk/tests/everything.py" .

# exercise NAME CODE TEXT STATEMENT... - replays the statements, and looks for the text in the trace.
exercise() {
    export EXERCISE="$1"
    _exit_code=$2 _shown=$3
    shift 3
    printf '%s\n' "$@" >exercise.scn
    expect "$_exit_code" "$_shown" replay exercise.scn --node ./everything.py --trace
}

exercise files 0 'synced 18446744073709551615' 'cluster 1' 'run 100ms'
prints 'synced 77'
exercise retry 0 "repaired [b'one']" 'cluster 1' 'mode manual' 'disk n1 fail sync' 'timer n1'
exercise clock 0 waited 'cluster 1' 'run 100ms'
exercise exit 0 passed 'cluster 1' 'mode manual' 'timer n1' 'expect down n1'
exercise exception 1 'LookupError-in-timer: first' 'cluster 1' 'run 100ms'
prints 'everything.py", line'
exercise tasks 0 'Schedule(seed=42, stall_point=3, stall_us=5000)' 'cluster 1' 'mode manual' 'set election-timeout 200ms..400ms' \
    'shuffle n1 42' 'stall n1 5ms nth 3' 'timer n1' 'timer n1'
prints 'Schedule(seed=0, stall_point=0, stall_us=0)'
expect 3 'waits for a lock' run --node ./everything.py --nodes 1 --profile calm --check progress --seed 1 --steps 1 --no-shrink
exercise promise 3 'sent a vote for n1 in term 7' 'cluster 2' 'check promise-durable' 'run 100ms'
exercise match 0 passed 'cluster 2' 'check monotonic' 'run 100ms' 'expect match n1 -> n2 9'
exercise clients 0 'serial 3' 'cluster 1' 'spare n2' 'run 100ms' 'open n1 s1' 'run 100ms' \
    'propose n1 "x=1" session s1 serial 3' 'run 100ms' \
    'expect acknowledged "x=1"' 'read n1 r1' 'expect read r1 "x=1"' 'add learner n2' 'run 100ms' 'expect learners n1 {n2}' \
    'transfer n1 -> n2' 'expect refused transfer'
prints 'change to [1] and [2], joint False' 'transfer to 2'
