#!/bin/sh
# source_install.sh RAFTSIM - a build shows its progress only on a terminal, and pip and pipx compile only once. Nothing is compiled.
# suite: all
# shellcheck source=tests/lib.sh disable=SC2016
. "$(dirname "$0")/../lib.sh"
require python3 ninja script
export PYTHONPATH="$root/tools/release" PYTHONDONTWRITEBYTECODE=1 XDG_CACHE_HOME="$work/cache" TERM=xterm

# ---- progress ----

# The second command of this build fails, once the progress is on the screen.
mkdir program
cat >program/build.ninja <<'END'
rule run
  command = $script
build first: run
  script = printf 'a warning\n'
build second: run first
  script = until grep -q '1 of 2 steps' ../background.out; do sleep 0.05; done; false
END

# on_terminal COMMAND - the command builds `program`, and its standard output goes to the file `log`.
on_terminal() {
    start timeout 60 script -qec "$1 >log" /dev/null
    ends_with 1
    matches out 'compiling: 1 of 2 steps, [0-9]+ s'
    lacks log "$(printf '\033')"
    lacks log ninja-status
    has log 'a warning'
    has log FAILED
}
on_terminal '"$PYTHONPATH/progress.py" compiling ninja -C program'
# pip captures both outputs.
on_terminal 'exec 2>>log; python3 -c "import staging; staging.run(\"ninja\", \"-C\", \"$PWD/program\", label=\"compiling\")"'

command_exits 0 "$root/tools/release/progress.py" compiling ninja -C program first
equal "$(cat out err)" 'a warning' 'the output without a terminal'

# ---- the backend ----

mkdir -p checkout/tools/setup
(cd "$root" && cp --parents meson.build LICENSE tools/release/*.py "$work/checkout")
echo 'missing_rows() { :; }; probe_fuzzer() { false; }; probe_wasm() { [ -n "${WASM:-}" ]; }' >checkout/tools/setup/dependencies.sh
export PYTHONPATH="$work/checkout/tools/release"

# wheel OUTPUT - builds a wheel. In place of the compilation, the backend prints "compiled".
wheel() {
    rm -rf wheels && mkdir wheels
    command_exits 0 python3 -c 'import pip_backend
pip_backend.install_program = lambda *arguments: print("compiled")
pip_backend.build_wheel("wheels")'
    equal "$(grep compiled out)" "$1" 'the output of the backend'
    command_exits 0 python3 -m zipfile -e wheels/*.whl wheels
}
wheel compiled
mkdir checkout/build checkout/.git && touch checkout/build/raftsim checkout/.git/index
wheel ''

# pip compares the metadata with that of the wheel.
command_exits 0 python3 -c 'import pip_backend; pip_backend.prepare_metadata_for_build_wheel(".")'
command_exits 0 diff -r --exclude RECORD raftsim-*.dist-info wheels/raftsim-*.dist-info

echo >checkout/tools/new.c
wheel compiled
export CFLAGS=-O1
wheel compiled
export WASM=installed
wheel compiled
equal "$(find cache -name '*.whl' | wc -l)" 1 'the number of cached wheels'

# A cache that cannot be written is no error.
rm -r cache && touch cache
wheel compiled
finish
