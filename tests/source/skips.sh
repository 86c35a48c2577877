#!/bin/sh
# skips.sh - tools/ci/test_summary.sh counts the results of a real run of meson, and accepts only the skips that are on its list.
set -eu
summary=$(realpath "$(dirname "$0")/../../tools/ci/test_summary.sh")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >meson.build <<'END'
project('sample')
sh = find_program('sh')
test('passes', sh, args: ['-c', 'true'], suite: 'a')
test('must_fail', sh, args: ['-c', 'false'], should_fail: true, suite: 'a')
test('skips', sh, args: ['-c', 'echo first; echo "skipped: no fish"; exit 77'], suite: ['a', 'b'])
test('silent', sh, args: ['-c', 'exit 77'], suite: 'a')
test('fails', sh, args: ['-c', 'seq 20; echo cause >&2; false'], suite: 'a')
END
meson setup build >/dev/null
meson test -C build >/dev/null || true

# summarizes STATUS OUTPUT TESTS [OPTION]... - the summary of the tests that match the pattern TESTS.
summarizes() {
    expected="$2 [$1]"
    grep -E "\"name\": \"[^\"]*($3)\"" build/meson-logs/testlog.json >log || true
    shift 3
    status=0
    output=$("$summary" "$@" log) || status=$?
    [ "$output [$status]" = "$expected" ] || { printf 'FAILED: expected\n%s\ngot\n%s\n' "$expected" "$output [$status]"; exit 1; }
}

summarizes 0 '2 passed, 0 failed, 0 skipped' 'passes|must_fail'
summarizes 1 '0 passed, 0 failed, 0 skipped' nothing
summarizes 1 "FAILED   fails (FAIL)
$(seq -f '    %g' 10 20)
    cause
1 passed, 1 failed, 0 skipped" 'passes|fails'
listed='skipped  skips: no fish
1 passed, 0 failed, 1 skipped'
summarizes 0 "$listed" 'passes|skips'
echo 'skips: no fish' >allowed
summarizes 0 "$listed" 'passes|skips' --allow allowed
summarizes 1 'FAILED   silent: no reason given (this skip is not allowed)
1 passed, 1 failed, 0 skipped' 'passes|silent' --allow allowed
for entry in '' 'skips: no zsh' 'other: no fish' '# skips: no fish'; do
    echo "$entry" >allowed
    summarizes 1 'FAILED   skips: no fish (this skip is not allowed)
1 passed, 1 failed, 0 skipped' 'passes|skips' --allow allowed
done
