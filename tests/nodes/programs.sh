#!/bin/sh
# programs.sh RAFTSIM - a node in another program (docs/reference/pipe-protocol.md): how it is recognised and started, and what happens if it
# misbehaves. The mocks are shell scripts. sdk/python/tests covers the events and calls of a working node.
# suite: all
# also: sanitizers
# shellcheck source=tests/lib.sh disable=SC2016,SC2317
. "$(dirname "$0")/../lib.sh"
require jq

# mock NAME COMMANDS [HELLO] - a node that only sets a timer, and runs the commands when that fires. It notes each of its processes.
mock() {
    cat >"$1" <<END
#!/bin/sh
echo \$\$ >>"$work/$1.pids"
say() { printf '%s\n' "\$@" >&4; }
say '{"call":"hello","version":1${3:-}}'
while read -r line <&3; do
    case \$line in
    *'"event":"start"'*) say '{"call":"set_timer","timer":"18446744073709551615","delay_us":1000}' ;;
    *'"timer":"18446744073709551615"'*) $2 ;;
    esac
    say '{"call":"end"}'
done
END
    chmod +x "$1"
}

# fails NAME SIGNATURE TEXT - the mock's first seed has that finding.
fails() {
    expect 1 "$3" run --node "./$1" --seed 1 --no-shrink -v
    prints ": $2 | REASON"
    wait_for are_gone "$1"
}

is_alive() { grep -qs '^State:.[^Z]' "/proc/$1/status"; }
are_gone() {
    while read -r _pid; do ! is_alive "$_pid" || return 1; done <"$1.pids"
}

# ---- starting ----

printf '#!/bin/sh\nprintf "no module named \\033raft\\n" >&2\nexit 3\n' >broken
expect 2 'chmod +x' run --node ./broken
chmod +x broken
expect 2 'the program exited with status 3' run --node ./broken
prints '| no module named \x1braft'
printf '#!/no/such/interpreter\n' >broken
expect 2 "its interpreter '/no/such/interpreter' is missing" run --node ./broken
rejects 'put ./ before it' run --node broken
rejects 'put ./ before it' run --machine broken
rejects 'expected one of' run --node absent
lacks err ./
for interpreter in /bin/sh '/usr/bin/env sh'; do
    printf '#!%s\r\nexit 3\r\n' "$interpreter" >broken
    expect 2 'its #! line ends with CR' run --node ./broken
done
printf '\357\273\277#!/bin/sh\n' >broken
rejects 'it starts with a byte order mark' run --node ./broken
printf 'import raftsim\n' >broken
rejects 'start a script with #!' run --node ./broken
mock marked :
sed -i "s/^say '{/printf '\\\\357\\\\273\\\\277' >\&4; &/" marked
has marked '\357'
echo 'cluster 1' >start.scn
expect 0 '1 passed' replay start.scn --node ./marked
printf '#!/bin/sh\necho %s >&4\nread -r line <&3\n' "'"'{"call":"hello","version":2}'"'" >broken
expect 2 'this raftsim has version 1 of the protocol' run --node ./broken
mock typo : ',"capabilities":["snapshot"]'
expect 2 "'capabilities' has the unknown value \"snapshot\"" run --node ./typo
mock level : ',"level":4'
expect 2 'a level above 3' run --node ./level

# A binary is a program with or without position-independent code, although a library is executable too.
echo 'int main(void) { return 7; }' >binary.c
for option in -pie -no-pie; do
    ${CC:-cc} -fPIE $option binary.c -o binary || fail "cc $option"
    expect 2 'the program exited with status 7' run --node ./binary
done

# ---- failures in an event ----

mock crash 'echo last words; kill -SEGV $$'
fails crash panic/panicked/program-signal-11 'killed by signal 11'
expect 1 'last words' run --node ./crash --seed 1 --no-shrink --last 1
mock quit 'exit 0'
fails quit panic/panicked/program-exited 'exited with status 0'
mock chatter 'yes'
fails chatter panic/panicked/program-output-flood 'printed more than 16 MiB in one event'
mock calls 'yes "{\"call\":\"cancel_timer\",\"timer\":1}" >&4'
fails calls panic/panicked/program-flood 'more than 100000 calls'
mock endless 'cat /dev/zero >&4'
fails endless panic/panicked/program-flood 'a line of more than 16 MiB'

# The memory belongs to a descendant. `tail` keeps its one long line, and the input is limited in case the test fails.
mock grows '{ head -c 200000000 /dev/zero; sleep 60; } | tail'
export RAFTSIM_PROGRAM_MIB=50
fails grows panic/panicked/program-memory 'uses more than 50 MiB'
RAFTSIM_PROGRAM_MIB=much
expect 2 'RAFTSIM_PROGRAM_MIB must be a positive number' run --node ./grows
unset RAFTSIM_PROGRAM_MIB

mock malformed 'say "$LINE"' ',"level":2'
while IFS='|' read -r LINE problem; do
    export LINE
    fails malformed panic/panicked/program-protocol "$problem"
done <<'EOF2'
hello|it is not a JSON object: hello
{"call":"exit"} x|it is not a JSON object
{"call":"end","status":{"role":"leader","match":[0,None]}}|the value of 'match' is not valid JSON
{"call":"sned"}|'call' has the unknown value "sned"
{"call":"send","to":2}|the member 'bytes' is missing
{"call":"send","to":2,"bytes":"","lable":""}|the member 'lable' is unknown
{"call":"send","to":2,"bytes":"YQ"}|'bytes' must be base64
{"call":"send","to":2,"bytes":"YQ=a"}|'bytes' must be base64
{"call":"send","to":2,"bytes":"YQ==YQ=="}|'bytes' must be base64
{"call":"send","bytes":"\/w==","label":"\"}\\","promise":{"term":1 } ,"to":2 ,"after":[{}]}|the member 'after' is unknown
{"call":"set_timer","timer":1,"delay_us":1.5}|'delay_us' needs integers
{"call":"end","status":{"members":{"voters":[64]}}}|'voters' needs integers from 0 to 63
{"call":"end","status":{"last":3},"first":2,"entries":[{},{}]}|entry 1 of the log was not reported
{"call":"end","status":{"last":1},"first":1,"entries":[{},{}]}|'entries' continues after status.last
EOF2
LINE='{"call":"sync","file":9,"no_reply":true}'
fails malformed panic/panicked/sync-failed 'sync failed: Bad file descriptor'

# ---- nothing outlives raftsim, not even a descendant that ignores signals ----

mock hangs 'trap "" INT TERM HUP; sleep 600 & echo $! >>hangs.pids; : >hanging; wait'
expect 1 hung run --node ./hangs --seed 1 --no-shrink --hang-after 1s
wait_for are_gone hangs
for signal in INT:130 KILL:137; do
    rm hanging
    start env --default-signal=INT "$raftsim" run --node ./hangs
    wait_for test -e hanging
    kill -s "${signal%:*}" "$pid"
    ends_with "${signal#*:}"
    wait_for are_gone hangs
done

# ---- one process for each worker, and a few for all replays of the shrinker ----

mock idle 'say "{\"call\":\"panic\",\"kind\":\"idle\",\"text\":\"\"}"'
echo 'panic/panicked/idle | It keeps the runs short.' >known.txt
expect 0 '50 known' run --node ./idle --seeds 1..50 --known known.txt -j 2 --check-determinism
[ "$(wc -l <idle.pids)" -le 3 ] || fail "50 seeds started $(wc -l <idle.pids) processes"
mock 'my node' 'echo printed by the node; say "{\"call\":\"panic\",\"kind\":\"oops\",\"text\":\"it broke\"}"'
expect_json 1 'finding.scenario != null and finding.report != null' run --node './my node' --seed 1
[ "$(wc -l <'my node.pids')" -le 12 ] || fail "one finding started $(wc -l <'my node.pids') processes"
set -- raftsim-out/my_node*.run
saved=$1 scenario=${1%.run}.scn
expect 1 'printed by the node' replay "$saved" --node './my node' --trace

# ---- a file never starts a program ----

rm 'my node.pids'
printf 'cluster 3\nnode n2 "./my node"\n' >mixed.scn
for command in "replay $saved" "replay $scenario" "shrink $saved" "report $scenario" "replay mixed.scn"; do
    # shellcheck disable=SC2086
    expect 2 'it is a program, which a file cannot start' $command
done
[ ! -e 'my node.pids' ] || fail "a file has started the program"
exits 1 replay "$saved" --node './my node'
command=$(sed -n 's/^ *reproduce: //p' out)
command_exits 1 sh -c "$command"
prints 'it broke'

# The build id follows the file.
exits 0 run --node ./idle --seed 1 --known known.txt --format json
build=$(query summary.build)
echo '# changed' >>idle
expect_json 0 "summary.build != \"$build\"" run --node ./idle --seed 1 --known known.txt
finish
