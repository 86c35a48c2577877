#!/bin/sh
# server_real_machine.sh RAFTSIM - a run does not depend on whether the processor traps CPUID, on its core, on the metadata of real files,
# or on unrelated files.
# suite: all
# shellcheck source=tests/executables/lib.sh
. "$(dirname "$0")/lib.sh"
require python3 taskset
program real_machine "$programs/real_machine.c"
program no_cpuid_fault "$programs/no_cpuid_fault.c"

# trace NAME SCENARIO DESCRIPTION [COMMAND]... - writes the trace of a replay under that command to the file NAME.
trace() {
    name=$1 scenario=$2 description=$3
    shift 3
    command_exits 0 "$@" "$raftsim" replay "$scenario" --node "$description" --trace --format json
    jq -c 'select(.type == "action")' out >"$name"
    [ -s "$name" ] || fail "the trace $name is empty"
}
same() { diff "$1" "$2" | head -n 6 | grep . >&2 && fail "the traces $1 and $2 differ"; }

# ---- the processor ----

describe './real_machine cpuid 0' && trace untrapped wait.scn test.server ./no_cpuid_fault
describe './real_machine cpuid 1' && trace trapped wait.scn test.server
has trapped 'cpuid takes 20 ns'
has trapped 'the loop ends'
same untrapped trapped

cores=$(python3 -c 'import os; print(*sorted(os.sched_getaffinity(0)))')
describe './real_machine core'
trace first-core wait.scn test.server taskset --cpu-list "${cores%% *}"
trace last-core wait.scn test.server taskset --cpu-list "${cores##* }"
has first-core 'core 0 0, rdrand 0'
same first-core last-core

# ---- real files ----

mkdir -p one/d two/d
(cd one && echo 1 >d/a && echo 2 >d/b && echo 3 >d/c)
(cd two && umask 077 && echo 3 >c && ln -s ../c d/c && echo 2 >d/b && echo 1 >d/a && touch -d 2001-01-01 d/a && ln d/b b && mkfifo d/pipe)
for copy in one two; do
    ln -s a $copy/d/same
    cp probe real_machine $copy
    (cd $copy && describe './real_machine files /proc/self/exe /project/d /project/d/a /project/d/b /project/d/c /project/d/same')
    trace $copy.trace wait.scn $copy/test.server
done
same one.trace two.trace
equal "$(grep -o '/project/d/[a-z]*: inode [0-9]*, mode 100600' one.trace | cut -d ' ' -f 3 | sort -u | wc -l)" 3 'the inodes of four names'

(cd one && describe './real_machine list')
trace few wait.scn one/test.server
(cd one && seq 2000 | xargs touch)
trace many wait.scn one/test.server
has many 'the listing takes 20 ns'
has many 'the loop ends'
same few many

# Python uses its bytecode if that is valid, and only then.
echo 'print("version 1", flush=True)' >module.py
echo 'import module, time; time.sleep(999)' >main.py
describe 'python3 -S -v /project/main.py'
python3 -m compileall -q --invalidation-mode timestamp module.py
simulate wait.scn && has simulated 'pyc matches /project/module.py' && has simulated 'version 1'
echo 'print("version 2", flush=True)' >module.py && touch -d 2001-01-01 module.py
simulate wait.scn && has simulated "bytecode is stale for 'module'" && has simulated 'version 2'
finish
