#!/bin/sh
# build_progress.sh RAFTSIM - `raftsim lab` and `raftsim adapters build` show the progress of a build on a terminal and nowhere else,
# and leave nothing behind when they are stopped. A stand-in for go builds until it is told to fail.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require script cc
mkdir tools scratch
cat >tools/go <<'END'
#!/bin/sh
[ "$1" = run ] || { echo cc && exit 0; }
printf 'go: a message' >&2 && sleep 0.3 && echo ' in two parts' >&2
echo $$ >"$WORK/compiler"
until [ -e "$WORK/fails" ]; do sleep 0.05; done
exit 1
END
chmod +x tools/go
export raftsim PATH="$work/tools:$PATH" WORK="$work" TMPDIR="$work/scratch" TERM=xterm
erase=$(printf '\r\033[K')

# shellcheck disable=SC2317 # wait_for calls it.
is_cleaned_up() { ! grep -qs '^State:.[^Z]' "/proc/$(cat compiler)/status" && [ -z "$(ls -A scratch)" ]; }

# is_interrupted PROGRESS ARGUMENTS - on a terminal, the command shows this progress line until Ctrl-C is typed.
is_interrupted() {
    rm -f keys compiler && mkfifo keys
    script -qec "exec \"\$raftsim\" $2" /dev/null <keys >background.out 2>background.err &
    pid=$!
    exec 3>keys
    wait_for test -s compiler
    # An interrupt discards the messages that raftsim has not read yet.
    wait_for grep -qF 'in two parts' background.out
    wait_for grep -qE "$1" background.out
    printf '\003' >&3
    ends_with 130
    exec 3>&-
    wait_for is_cleaned_up
    has out 'go: a message in two parts'
    equal "$(tail -n 1 out | tr -d '\r' | sed 's/.*\[K//')" "raftsim: the build was interrupted" "the last line of '$2'"
}
is_interrupted 'building the lab, [0-9]+ s: compiling the build tools' lab
matches out '^preparing the build'
has out "$erase"
is_interrupted 'building hashicorp-raft, [0-9]+ s' 'adapters build hashicorp-raft'

rm compiler
start "$raftsim" lab
wait_for test -s compiler
kill -KILL "$pid"
ends_with 137
wait_for is_cleaned_up

# A log gets the first line and the messages, and --quiet only the messages.
touch fails
exits 5 lab
equal "$(cut -c 1-19 out err | xargs)" "preparing the build go: a message in tw raftsim: cannot com" "the output in a log"
command_exits 5 script -qec "exec \"\$raftsim\" lab --quiet" /dev/null
lacks out building
lacks out preparing
mkdir -p build/lab
exits 5 lab
lacks err preparing

# The campaign has a worker for each CPU, unless -j says otherwise. This builder builds nothing.
cat >tools/go <<'END'
#!/bin/sh
[ "$1" = run ] || { echo cc && exit 0; }
for output; do case $output in /*) break ;; esac; done
printf '#!/bin/sh\necho --node=raft\n' >"$output" && chmod +x "$output"
END
# shellcheck disable=SC2317 # wait_for calls it.
has_workers() { [ "$(children "$pid" | wc -l)" -eq "$1" ] && grep -qa -e --node=raft "/proc/$pid/cmdline"; }
for jobs in '' 3; do
    start "$raftsim" lab --seeds 1..100000000 ${jobs:+-j $jobs}
    wait_for has_workers "${jobs:-$(nproc)}"
    kill -TERM "$pid"
    ends_with 130
done
finish
