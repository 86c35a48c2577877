#!/bin/sh
# project_layouts.sh RAFTSIM - the projects of `new-node` work in a virtual environment of Python, and in a workspace of cargo.
# suite: all
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require python3 cargo
unset RAFTSIM CARGO_TARGET_DIR
export RAFTSIM_SEEDS=1..1

# Only the environment has the SDK, as after `pip install`, and it is not activated.
exits 0 new-node python python
command_exits 0 python3 -m venv --without-pip "my venv"
mv python/raftsim "my venv"/lib/python3*/site-packages
set -- "my venv/bin/python" -c 'from raftsim.testing import check; check("python/node.py")'
command_exits 0 env RAFTSIM="$raftsim" "$@"

# The program may be in the environment too, but one on the PATH comes first.
ln -s "$raftsim" "my venv/bin/raftsim"
command_exits 0 env PATH=/nonexistent "$@"
mkdir chosen && printf '#!/bin/sh\nexit 7\n' >chosen/raftsim && chmod +x chosen/raftsim
command_exits 1 env PATH="$work/chosen:$PATH" "$@"
prints 'exit code 7'

# is_own_workspace DIRECTORY - the library is built where the README says, and the workspace above still works.
is_own_workspace() {
    exits 0 new-node rust "$1"
    command_exits 0 cargo metadata --offline --format-version 1 --manifest-path "$1/Cargo.toml"
    has out "\"target_directory\":\"$PWD/$1/target\""
    command_exits 0 cargo metadata --offline --format-version 1
}
mkdir -p workspace/crates/library/src && cd workspace || exit 1
printf '[workspace]\nmembers = ["crates/*"]\nexclude = ["crates/simulation"]\n' >Cargo.toml
printf '[package]\nname = "library"\nversion = "1.0.0"\n' >crates/library/Cargo.toml
: >crates/library/src/lib.rs
is_own_workspace simulation
is_own_workspace crates/simulation
finish
