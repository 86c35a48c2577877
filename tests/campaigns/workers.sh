#!/bin/sh
# workers.sh RAFTSIM - a worker that cannot start is reported with its cause, and no worker outlives raftsim.
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"

# Each worker needs a file descriptor.
# shellcheck disable=SC2016 # The inner shell expands it.
command_exits 5 sh -c 'ulimit -n 16 && exec "$0" run --seeds 1..100 -j 32' "$raftsim"
prints "cannot start worker: socketpair: "

# An orphan may remain a zombie, if the init process of a container does not reap it.
# shellcheck disable=SC2317 # wait_for calls it.
has_ended() { ! grep -qs '^State:[[:space:]]*[^ZX[:space:]]' "/proc/$1/status"; }

# This run takes minutes, so its worker does not notice by itself that the parent is gone.
start "$raftsim" run --seed 1 --steps 1000000000 -j 1
wait_for children "$pid" >/dev/null
worker=$(children "$pid")
kill -KILL "$pid"
ends_with 137
wait_for has_ended "$worker"
finish
