#!/bin/sh
# java_template.sh RAFTSIM - the project of `new-node java --threads` passes and is deterministic, and an injected deadlock is
# found with its source lines. java_template_full.sh uses Maven, and has the campaigns and a race.
# suite: all
# shellcheck source=tests/threads/lib.sh
. "$(dirname "$0")/lib.sh"
use_java_threads
exits 0 new-node java --threads project
cd project || exit 1
# shellcheck disable=SC2086 # The command has several words.
command_exits 0 $javac src/main/java/*/*.java
exits 0 run --node ./node.sh --seeds "1..$(is_full && echo 10 || echo 4)" -j 1 --check-determinism

apply_patch java_lock_order
# shellcheck disable=SC2086
command_exits 0 $javac src/main/java/sample/Applier.java
expect 1 'deadlock: Applier.commit, Raft.entry' run --node ./node.sh --seeds 1..200 -j 1 --no-shrink
matches out 'Applier\.java:[0-9]+'
matches out 'Raft\.java:[0-9]+'
finish
