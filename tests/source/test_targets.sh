#!/bin/sh
# test_targets.sh BUILD - every test names the targets that it needs. For a test that names none, `meson test` builds everything
# if it runs alone, and nothing if it runs with another test.
set -eu
names=$(jq -r '[.[] | select(.depends == []).name] | join(" ")' "$1/meson-info/intro-tests.json")
[ -z "$names" ] || { echo "FAILED: these tests lack 'depends', which may be the target 'nothing': $names"; exit 1; }
