#!/bin/sh
# go_files.sh RAFTSIM - in a node with goroutines, packages os and syscall use the simulated disk as they would use Linux, reach no real
# file, and report what is not simulated. The node is in sdk/go/tests/files.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require go cc jq
quick_go_builds

cp -R "$root/sdk/go/raftsim" "$root/sdk/go/tests/files" .
(cd files && go run raftsim/cmd/buildnode -o ../node.so && go build -o ../native ./native) || { fail "the build"; exit 1; }
printf 'cluster 1\nrun 100ms\n' >one.scn
printf 'cluster 2\nrun 100ms\n' >two.scn

# probe CODE NAME SCENARIO OPTION...
probe() {
    _code=$1 _name=$2
    shift 2
    command_exits "$_code" env PROBE="$_name" "$raftsim" replay --node "$work/node.so" "$@"
}

# ---- the results of Linux ----

mkdir empty
(cd empty && ../native </dev/null >../linux) || fail "the calls fail on Linux"
has linux '= "done"'
probe 0 calls one.scn
grep '^= ' err | diff linux - >&2 || fail "the results differ from those of Linux"

probe 0 machine one.scn
grep '^= ' err >first
matches first '^= /tmp/f[0-9]{10} [0-9]+ / UTC 0 \[tmp\]$'
(export TZ=Asia/Tokyo TMPDIR="$work" && cd empty && probe 0 machine ../one.scn && grep '^= ' err | diff ../first - >&2) ||
    fail "the environment changes a run"

# ---- clocks and signals ----

probe 0 clocks one.scn
equal "$(grep '^= ' err | xargs)" "= equals time.Now: true = 3s = 3s = 3s = 3s = 3s = 3s = invalid argument" "the clocks"
probe 0 signals two.scn
prints '= n1 continues' '= n2 continues'

# ---- syncs and crashes ----

probe 0 sync one.scn
equal "$(grep '^= ' err | xargs)" "= write false = fdatasync true = O_SYNC true = directory true" "the calls that let others run"

{ echo 'cluster 1' && seq 20 | sed 's/.*/crash n1\nrestart n1/'; } >crashes.scn
probe 0 mapping crashes.scn
equal "$(grep -c '^= ' err)" 21 "the starts"
[ "$(grep '^= ' err | sort -u | wc -l)" -lt 10 ] || fail "crashes do not free the addresses of mappings"

# ---- the cases of all modes ----

# shellcheck source=tests/threads/file_cases/cases.sh
. "$root/tests/threads/file_cases/cases.sh"
(export PROBE=cases; check_files native ./node.so; check_system_calls native ./node.so)

# ---- real files ----

mkdir real
echo 'the content' >real/file
touch real/neighbour
describe_real() { ls -l --time-style=full-iso real && cat real/file; }
describe_real >before
# The same code succeeds on Linux.
cp -R real control
(cd control && REAL=$PWD/file exec ../native 7<>file) >out 2>&1
has out 'init reads "the content\n"'
[ ! -e control/file ] || fail "the attack deletes no file on Linux"
(cd real && REAL=$PWD/file PROBE=attack exec "$raftsim" replay ../one.scn --node ../node.so 7<>file) >out 2>err || fail "the attack ends: $(cat err)"
prints 'init has tried' 'start has tried' 'once has tried' 'goroutine has tried' 'finalizer has tried'
for secret in 'the co' neighbour 'malformed time zone'; do lacks err "$secret"; done

# ---- what is not simulated ----

export REAL="$work/real/file"
for case in listen=net.Listen socket=unix.Socket command=exec.Cmd.Run process=os.StartProcess exec=syscall.Exec symlink=os.Symlink \
    'raw=syscall.Syscall 444'; do
    probe 1 "${case%=*}" one.scn
    prints "unsupported call: ${case#*=}; it is not simulated"
done
describe_real | diff before - >&2 || fail "a real file has changed"
unset REAL
probe 1 shared one.scn
prints 'unsupported call: os.File.Read; the file is only a log'
for case in 'listen=panic/panicked/unsupported-call:-net.Listen' 'name=/tmp/stateN'; do
    command_exits 1 env PROBE="${case%=*}" "$raftsim" run --node ./node.so --seeds 1..2 --keep-going --no-shrink --format json
    holds "[findings[].signature] | unique | length == 1 and (.[0] | gsub(\"[/-]\"; \"\") | endswith(\"${case#*=}\" | gsub(\"[/-]\"; \"\")))"
done

# ---- debug logs ----

probe 0 logs two.scn --trace
prints 'n1 has [logs] "n1 to own\n"' 'n2 has [logs] "n2 to own\n"' 'n1 to init' 'n2 to once' 'to another'
command_exits 0 env PROBE=logs FILES_ARE_LOGS=1 "$raftsim" replay two.scn --node ./node.so --trace
prints 'n1 has [] ""' 'n2 to own'
if [ -e logs ] || [ -e once.log ] || [ -e status.log ]; then fail "a log is a real file"; fi
finish
