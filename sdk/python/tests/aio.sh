# aio.sh - a part of run.sh: code that uses asyncio runs on virtual time, deterministically, and its mistakes are findings.
# shellcheck shell=sh disable=SC2154
cp "$sdk"/tests/aio_*.py .

# awaits EXERCISE CODE TEXT STATEMENT... - replays the statements on two nodes, and looks for the text in the trace.
awaits() {
    export EXERCISE="$1"
    _exit_code=$2 _shown=$3
    shift 3
    printf '%s\n' 'cluster 2' 'check panic' "$@" >exercise.scn
    expect "$_exit_code" "$_shown" replay exercise.scn --node ./aio_exercises.py --trace
}

# ---- the loop ----

awaits timing 0 'done' 'run 200ms'
awaits primitives 0 'done' 'run 100ms'
awaits draws 0 'done' 'run 100ms'
mv out first
awaits draws 0 'drawn from n1' 'run 100ms'
equal "$(grep 'drawn (' out)" "$(grep 'drawn (' first)" "the draws of two processes"
awaits uuids 0 'done' 'mode manual' 'crash n1' 'restart n1'

# Only an executor with several workers may reorder its jobs.
awaits jobs 0 '8 workers: in order' 'run 300ms'
awaits jobs 0 '1 workers: in order' 'mode manual' 'shuffle n1 42' 'timer n1' 'shuffle n1 42' 'timer n1'
prints '8 workers: last'
awaits jobs 0 '1 workers: in order' 'mode manual' 'stall n1 5ms nth 2' 'timer n1' 'timer n1' 'stall n1 5ms nth 2' 'timer n1' 'timer n1'
prints '8 workers: last 1' 'the job list.append of an executor is stalled'

# ---- findings ----

awaits 'lost task' 1 'LookupError-in-explode: boom' 'run 10ms'
awaits 'lost callback' 1 'IndexError-in-fail' 'run 10ms'
awaits 'lost job' 1 'IndexError-in-fail' 'run 10ms'
awaits 'lost stored' 1 'LookupError-in-explode: boom' 'run 10s'
awaits retrieved 0 'done' 'run 10s'
prints 'has ended with TimeoutError: n2 has not answered the call hang'
awaits spin 1 '(livelock): the event loop is still busy' 'run 10ms'
prints 'spin ('
echo intact >victim
for way in thread subprocess time.sleep thread-wait subinterpreter add_reader; do
    awaits "escape $way" 1 "$way is not simulated" 'run 10ms'
done
prints 'in escape'
awaits survive 0 passed 'run 10ms'
awaits overwrite 1 'raftsim lets it change no real file' 'run 10ms'
has victim intact

awaits crash 0 'files: []' 'run 10ms' 'crash n1' 'restart n1' 'run 10ms'
lacks out late
lacks out 'the clause has run'
awaits leave 0 passed 'mode manual' 'timer n1' 'expect down n1'
export EXERCISE=reset
expect 3 'reset (' run --node ./aio_exercises.py --nodes 2 --profile calm --check progress --seed 1 --steps 1 --no-shrink

# ---- calls, files and clients ----

awaits calls 0 'done' 'run 200ms'
prints 'note from n1' 'reply True' 'vote-reply served 2 echo' 'note wrapped term 7 entries [1]'
lacks out 'reply False'
# The first incarnation's request is served once, and its reply is not taken for that of the second one.
awaits once 0 'own reply 2' 'mode manual' 'duplicate n1 -> n2 vote' 'deliver n1 -> n2 vote' 'deliver n1 -> n2 vote' 'crash n1' 'restart n1' \
    'deliver n2 -> n1 vote-reply' 'settle'
lacks out foreign
awaits reset 0 'done' 'mode manual' 'settle' 'disconnect n1 from n2'
awaits syncs 0 "recovered [b'one'] 'two'" 'run 100ms' 'crash n1' 'restart n1'
prints 'done'
awaits half_done 0 passed 'check monotonic' 'run 100ms' 'expect term n1 1'
awaits 'half_done job' 0 'the job int of' 'check monotonic' 'mode manual' 'stall n1 5ms nth 1' 'timer n1' 'timer n1' 'expect term n1 1'
awaits 'half_done unlocked' 3 'suspect monotonic' 'check monotonic' 'run 100ms'
# A finding doubts a status only if the stall has reached a job.
awaits 'half_done unlocked job' 3 'suspect monotonic' 'check monotonic' 'mode manual' 'stall n1 5ms nth 1' 'timer n1' 'timer n1'
prints 'the status of n1' 'may have been delayed' 'defers_status()'
awaits 'half_done unlocked sleep' 3 'suspect monotonic' 'check monotonic' 'mode manual' 'stall n1 5ms nth 1' 'timer n1' 'timer n1'
lacks out 'the status of n1'
awaits idle 0 passed 'propose n1 "x=1"' 'open n1 s1' 'run 100ms' 'expect acknowledged "x=1"' 'read n1 r1' 'expect read r1 "x=1"' \
    'transfer n1 -> n2' 'expect refused transfer' 'shutdown n1' 'run 10ms' 'expect down n1'

# ---- a whole Raft ----

export BUG=
exits 0 run --node ./aio_raft.py --seeds "1..$(is_full && echo 15 || echo 3)" -j 1 --no-shrink --check-determinism
if is_full; then exits 0 check-node ./aio_raft.py; fi
BUG=sync
expect 1 suspect run --node ./aio_raft.py --seeds 1..200 -j 1 --no-shrink --check "$(all_checks)"
