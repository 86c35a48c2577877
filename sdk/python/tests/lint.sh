#!/bin/sh
# lint.sh RAFTSIM - ruff and mypy accept the SDK, the template and the test node.
# shellcheck source=sdk/tests/lib.sh
. "$(dirname "$0")/../../tests/lib.sh"
succeeds ruff check --no-cache --config "$root/ruff.toml" "$sdk"
succeeds mypy --strict "$sdk/raftsim" "$sdk"/template/*.py "$sdk"/tests/*.py
finish
