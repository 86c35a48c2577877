#!/bin/sh
# cached.sh COMMAND... - runs a linter, unless the same command has already passed on the same contents of the files that standard input
# names. The directory $LINT_CACHE has an empty file for each such pass. Without that variable, the linter always runs.
set -eu
[ -n "${LINT_CACHE:-}" ] || exec "$@" </dev/null
# A file that cannot be read, or an empty list, is for the linter to complain about.
if ! sums=$(LC_ALL=C sort -u | xargs -r -d '\n' sha256sum --) || [ -z "$sums" ]; then exec "$@" </dev/null; fi
pass=$LINT_CACHE/$(printf '%s\n' "$@" "$sums" | sha256sum | cut -c 1-40)
[ -e "$pass" ] || "$@" </dev/null
{ mkdir -p "$LINT_CACHE" && touch "$pass"; } 2>/dev/null || true
