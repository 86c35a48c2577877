#!/bin/sh
# user_text.sh RAFTSIM - text from a node, a state machine or a file name stays text in every output and saved file.
# also: sanitizers
# shellcheck source=tests/lib.sh
. "$(dirname "$0")/../lib.sh"
require jq
export GITHUB_STEP_SUMMARY="$work/summary.md"
hostile=$(printf 'a\n::warning::b\r::warning::c ##[warning]d \033[2J\n```\n"<i>&\357\277\277\377')

# inert FILE... - nothing that GitHub Actions or a terminal would execute, apart from raftsim's own annotations, and
# nothing that is not UTF-8.
inert() {
    for file in "$@"; do
        if grep -av '^::error ' "$file" | grep -aE "^ *::|##\[|$(printf '[\r\033]')"; then fail "$file: see above"; fi
        iconv -f UTF-8 -t UTF-8 "$file" >/dev/null || fail "$file is not UTF-8"
    done
}

build_node store
set -- run --machine ./store.so --nodes 3 --profile calm --steps 5000 --seed 1
export COMPLAINT="$hostile"
expect 1 'a\x0a::warning::b\x0d' "$@" --github --junit seeds.xml
inert out err raftsim-out/*.scn
[ "$(grep -c '^```' summary.md)" -eq $((2 * $(grep -c '^```\+[a-z]' summary.md))) ] || fail "the text closes a code block"
lacks seeds.xml "$(printf '\357\277\277')"
lacks seeds.xml '<i>'
still_fails raftsim-out/*.scn
expect 1 "violation machine-invariant" replay raftsim-out/*.run
inert out err
expect_json 1 'finding != null' "$@" --no-shrink
inert out err

# Released versions wrote the text unescaped into shard results.
jq -c 'if .type == "finding" then .text = "\n::warning::b ##[warning]" + .text | .scenario_text = " ::warning::b" else . end' \
    out >part.json
expect 1 '\x0a::warning::b' merge part.json
inert out err

# The description of a packet is part of every trace.
build_node hostile_packets node.so
for format in text json; do
    expect 0 'x0a::warning::b' run --node ./node.so --nodes 3 --profile calm --seed 1 --until 200 --format $format
    inert out err
done

# File names are printed in results and in commands.
name=$(printf 'a\n::warning::b')
printf 'expect leader n1\n' >"$name.scn"
expect 1 'FAIL' replay "$name.scn" --github
inert out err
expect 1 'violation' "$@" --out "$name"
inert out err

# A store that does not end its line must not hide the annotation.
CHATTER='applying ' "$raftsim" "$@" --no-shrink --format json --github >/dev/null 2>err
grep -q '^::error ' err || fail "the annotation does not start a line"
finish
