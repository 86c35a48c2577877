#!/bin/sh
# run.sh RAFTSIM - the Python template passes its acceptance test, and the rest of the SDK reaches the host.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
require python3 pytest jq
unset PYTHONDONTWRITEBYTECODE # Each of many processes would compile the SDK again.
node=./node.py source=node.py build='' runner='pytest -q'
accept_template

# A failure shows raftsim's output without the source of the SDK.
command_exits 1 env RAFTSIM=false pytest -q
lacks out 'def check('

command_exits 1 ./node.py
prints 'raftsim run --node ./node.py'

# The build id follows the modules that the node imports.
exits 0 run --node ./node.py --seed 1 --steps 10 --format json
before=$(query summary.build)
echo '# changed' >>raftsim/values.py
expect_json 0 "summary.build != \"$before\"" run --node ./node.py --seed 1 --steps 10

# shellcheck source=sdk/python/tests/everything.sh
. "$sdk/tests/everything.sh"
# shellcheck source=sdk/python/tests/aio.sh
. "$sdk/tests/aio.sh"

if is_full; then
    cp -r "$sdk" "$work/source"
    succeeds python3 -m pip install --no-deps --target "$work/installed" "$work/source"
    [ -f "$work/installed/raftsim/py.typed" ] || fail "the installed package lacks py.typed"
    # Under the name raftsim, pip would uninstall the program's wheel.
    command_exits 0 ls "$work/installed"
    matches out '^raftsim_sdk-.*dist-info$'
fi
finish
