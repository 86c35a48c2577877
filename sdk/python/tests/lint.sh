#!/bin/sh
# lint.sh RAFTSIM - flake8 and mypy accept the SDK, the template and the test node.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
succeeds flake8 --max-line-length 140 --extend-ignore E203 "$sdk"
succeeds mypy --strict "$sdk/raftsim" "$sdk"/template/*.py "$sdk"/tests/*.py
finish
