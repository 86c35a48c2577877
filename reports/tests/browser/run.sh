#!/bin/sh
# run.sh RAFTSIM [FOLDER] - the page in a real browser. ./dev test --browser installs what it needs. Screenshots go to
# the folder. FULL=1 adds accessibility, small windows, the gallery and very long runs.
set -eu
raftsim=$(realpath "$1")
shots=${2:+$(mkdir -p "$2" && realpath "$2")}
cd "$(dirname "$0")"
skip() { echo "skipped: $*"; exit 77; }

browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome) || skip "chromium is missing"
[ -d node_modules/playwright-core ] || skip "the packages of package.json are missing"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
BROWSER=$browser SHOTS=$shots node page.js "$raftsim" "$work"
